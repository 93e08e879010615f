# The image of Usher. Its build context is the application tree; `docker/package image` makes both.

ARG BASE=docker.io/library/debian:12-slim

# Takes from Debian only the C library, bash for the launcher, and the programs that the gateway, its health check, the quickstart
# and the scripts of compose.yaml call. status.d tells vulnerability scanners which packages they are from.
FROM $BASE AS debian
RUN apt-get update -q && apt-get install -y -q --no-install-recommends libstdc++6 openssl
RUN set -eu; mkdir /image; cd /image; \
    mkdir -p etc/usher tmp usr/bin usr/lib usr/lib64 var/lib/dpkg/status.d var/lib/usher; \
    ln -s usr/bin usr/lib usr/lib64 .; \
    programs="bash cat chmod chown env grep head ls mkdir mv od openssl readlink renice rm sed setsid sh sleep timeout touch tr"; \
    for program in $programs; do cp -L "/bin/$program" usr/bin 2>/dev/null || cp -L "/usr/bin/$program" usr/bin; done; \
    libraries=$(dpkg -L libc6 libgcc-s1 libstdc++6 zlib1g | grep -E '/lib(dl|gcc_s|m|pthread|rt|stdc..|z)\.so\.[0-9]$'); \
    cp -L --parents $(ldd usr/bin/* | grep -oE '[[:space:]]/[^ ]+' | sort -u) $libraries /usr/lib/os-release .; \
    cp -r --parents /usr/lib/locale/C.utf8 .; \
    for package in base-files bash bsdutils coreutils dash grep libacl1 libc-bin libc6 libgcc-s1 libpcre2-8-0 libselinux1 libattr1 \
      libssl3 libstdc++6 libtinfo6 openssl sed util-linux zlib1g; do \
      dpkg -s $package >var/lib/dpkg/status.d/$package; cp -L --parents /usr/share/doc/$package/copyright .; \
    done; \
    ln -s ../usr/lib/os-release etc; \
    ln -s ../lib/usher/bin/usher usr/bin; \
    ln -s /var/lib/usher etc/usher/data; \
    printf 'root:x:0:0::/:/bin/sh\nusher:x:65532:65532::/var/lib/usher:/bin/sh\n' >etc/passwd; \
    printf 'root:x:0:\nusher:x:65532:\n' >etc/group; \
    echo 'hosts: files dns' >etc/nsswitch.conf; \
    chmod 1777 tmp; chown 65532:65532 var/lib/usher

FROM scratch
COPY --from=debian /image /
# What changes least comes first. The cache of short commands is left out, as it would add 70 MB.
COPY runtime /usr/lib/usher/runtime
COPY native /usr/lib/usher/native
COPY bin /usr/lib/usher/bin
COPY app /usr/lib/usher/app
COPY cache/usher-services.aot cache/usher-sidecar.aot /usr/lib/usher/cache/
COPY LICENSE sbom.cdx.json /usr/lib/usher/

ARG VERSION=unknown
ARG REVISION=unknown
ARG CREATED
# The licences are those of Usher, Java, bash, glibc and the authorities. The SBOM and /usr/share/doc have those of all parts.
LABEL org.opencontainers.image.title="Usher" \
      org.opencontainers.image.description="Gateway and load balancer for telemetry collectors" \
      org.opencontainers.image.licenses="Apache-2.0 AND GPL-2.0-only WITH Classpath-exception-2.0 AND GPL-3.0-or-later AND LGPL-2.1-or-later AND MPL-2.0" \
      org.opencontainers.image.version="$VERSION" \
      org.opencontainers.image.revision="$REVISION" \
      org.opencontainers.image.created="$CREATED"

ENV PATH=/usr/bin LANG=C.UTF-8
USER 65532:65532
# Spools must outlive a restart, also with a read-only root. The default data_dir is `data`: in this folder for a gateway
# that is started with flags, and the link /etc/usher/data for one with a file.
VOLUME /var/lib/usher
WORKDIR /var/lib/usher
# Agents without and with TLS, syslog, admin, control.
EXPOSE 8080 8443 5514 5514/udp 8480 8482
HEALTHCHECK --interval=10s --timeout=5s --start-period=30s CMD ["/usr/lib/usher/bin/healthcheck"]
ENTRYPOINT ["usher"]
CMD ["gateway", "/etc/usher/gateway.yaml"]
