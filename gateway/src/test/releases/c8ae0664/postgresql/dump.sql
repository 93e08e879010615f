
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

CREATE FUNCTION public.activity_stands() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  raise exception 'activity is only added to' using errcode = '23514';
end;
$$;

SET default_tablespace = '';

SET default_table_access_method = heap;

CREATE TABLE public.activity (
    id bigint NOT NULL,
    user_name text NOT NULL,
    user_ip text NOT NULL,
    object_type text NOT NULL,
    object text NOT NULL,
    action text NOT NULL,
    description text NOT NULL,
    search text NOT NULL,
    created bigint NOT NULL
);

CREATE TABLE public.assignment (
    director text NOT NULL,
    cluster text,
    revision bigint NOT NULL,
    content text NOT NULL
);

CREATE TABLE public.authority (
    name text NOT NULL,
    certificate text NOT NULL,
    sealed_key text NOT NULL
);

CREATE TABLE public.closure (
    token text NOT NULL,
    gateway text NOT NULL,
    connections bigint NOT NULL
);

CREATE TABLE public.cluster (
    name text NOT NULL,
    type text NOT NULL,
    port bigint NOT NULL,
    enabled bigint NOT NULL,
    plaintext_accepted bigint NOT NULL,
    tls_enabled bigint NOT NULL,
    tls_certificate text NOT NULL,
    tls_authority text NOT NULL,
    tls_key text NOT NULL,
    restricted bigint NOT NULL,
    sources text NOT NULL,
    tokens_demanded bigint NOT NULL,
    settings text NOT NULL,
    revision bigint NOT NULL,
    created bigint NOT NULL,
    tls_also_trusted text DEFAULT ''::text NOT NULL,
    growth text,
    CONSTRAINT cluster_enabled_check CHECK ((enabled = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_plaintext_accepted_check CHECK ((plaintext_accepted = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_port_check CHECK (((port >= 1) AND (port <= 65535))),
    CONSTRAINT cluster_restricted_check CHECK ((restricted = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_tls_enabled_check CHECK ((tls_enabled = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_tokens_demanded_check CHECK ((tokens_demanded = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT cluster_type_check CHECK ((type = ANY (ARRAY['MANAGED'::text, 'SELF_MANAGED'::text])))
);

CREATE TABLE public.cluster_override (
    cluster text NOT NULL,
    enabled bigint NOT NULL,
    revision bigint NOT NULL,
    CONSTRAINT cluster_override_enabled_check CHECK ((enabled = ANY (ARRAY[(0)::bigint, (1)::bigint])))
);

CREATE TABLE public.cluster_update (
    cluster text NOT NULL,
    state text NOT NULL
);

CREATE TABLE public.counter (
    kind text NOT NULL,
    value bigint NOT NULL
);

CREATE TABLE public.device (
    name text NOT NULL,
    type text NOT NULL,
    director text,
    cluster text,
    revision bigint NOT NULL,
    created bigint NOT NULL,
    address text,
    CONSTRAINT device_check CHECK (((director IS NULL) OR (cluster IS NULL)))
);

CREATE TABLE public.director (
    name text NOT NULL,
    type text NOT NULL,
    address text NOT NULL,
    port bigint NOT NULL,
    services text NOT NULL,
    enabled bigint NOT NULL,
    enabled_before bigint,
    delivered bigint NOT NULL,
    revision bigint NOT NULL,
    created bigint NOT NULL,
    settings text,
    CONSTRAINT director_delivered_check CHECK ((delivered = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT director_enabled_before_check CHECK ((enabled_before = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT director_enabled_check CHECK ((enabled = ANY (ARRAY[(0)::bigint, (1)::bigint]))),
    CONSTRAINT director_port_check CHECK (((port >= 0) AND (port <= 65535))),
    CONSTRAINT director_type_check CHECK ((type = ANY (ARRAY['MANAGED'::text, 'SELF_MANAGED'::text])))
);

CREATE TABLE public.drain (
    director text NOT NULL,
    user_name text NOT NULL,
    deadline bigint NOT NULL,
    forced bigint NOT NULL,
    created bigint NOT NULL,
    CONSTRAINT drain_forced_check CHECK ((forced = ANY (ARRAY[(0)::bigint, (1)::bigint])))
);

CREATE TABLE public.drain_command (
    director text NOT NULL,
    given bigint NOT NULL,
    process text NOT NULL,
    activity bigint NOT NULL
);

CREATE TABLE public.enrolment (
    director text NOT NULL,
    digest text,
    used bigint NOT NULL,
    public_key text
);

CREATE TABLE public.estate (
    id bigint NOT NULL,
    name text NOT NULL,
    epoch bigint NOT NULL,
    CONSTRAINT estate_id_check CHECK ((id = 1))
);

CREATE TABLE public.first_user (
    id bigint NOT NULL,
    password_hash text NOT NULL,
    CONSTRAINT first_user_id_check CHECK ((id = 1))
);

CREATE TABLE public.gateway (
    name text NOT NULL,
    seen bigint NOT NULL,
    carried text DEFAULT ''::text NOT NULL,
    address text DEFAULT ''::text NOT NULL,
    settings_level bigint DEFAULT 0 NOT NULL
);

CREATE TABLE public.gateway_overview (
    part text NOT NULL,
    gateway text NOT NULL,
    written bigint NOT NULL,
    content text NOT NULL
);

CREATE TABLE public.gateway_report (
    gateway text NOT NULL,
    written bigint NOT NULL,
    report text NOT NULL
);

CREATE TABLE public.gateway_traffic (
    step bigint NOT NULL,
    gateway text NOT NULL,
    traffic text NOT NULL
);

CREATE TABLE public.incident (
    id text NOT NULL,
    ended bigint NOT NULL,
    amount bigint NOT NULL,
    content text NOT NULL
);

CREATE TABLE public.member (
    cluster text NOT NULL,
    "position" bigint NOT NULL,
    director text NOT NULL,
    address text NOT NULL,
    port bigint NOT NULL,
    weight bigint NOT NULL,
    services text NOT NULL,
    zone text DEFAULT ''::text NOT NULL,
    settings text,
    CONSTRAINT member_port_check CHECK (((port >= 1) AND (port <= 65535)))
);

CREATE TABLE public.retired_token (
    digest text NOT NULL
);

CREATE TABLE public.rollout (
    cluster text NOT NULL,
    number bigint NOT NULL,
    record text NOT NULL
);

CREATE TABLE public.rollout_ledger (
    cluster text NOT NULL,
    rollout bigint NOT NULL,
    step bigint NOT NULL,
    gateway text NOT NULL,
    requests_in bigint NOT NULL,
    streams_in bigint NOT NULL,
    handed_over bigint NOT NULL,
    failed bigint NOT NULL,
    retried bigint NOT NULL,
    possibly_duplicated bigint NOT NULL,
    longest_wait bigint NOT NULL,
    messages_in bigint DEFAULT 0 NOT NULL,
    messages_handed_over bigint DEFAULT 0 NOT NULL,
    messages_failed bigint DEFAULT 0 NOT NULL,
    messages_possibly_duplicated bigint DEFAULT 0 NOT NULL
);

CREATE TABLE public.schema_additions (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);

CREATE TABLE public.schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);

CREATE TABLE public.session (
    digest text NOT NULL,
    email text NOT NULL,
    csrf text NOT NULL,
    created bigint NOT NULL,
    used bigint NOT NULL
);

CREATE TABLE public.token (
    id text NOT NULL,
    cluster text NOT NULL,
    name text NOT NULL,
    digest text NOT NULL,
    created bigint NOT NULL,
    expires bigint,
    revoked bigint,
    listeners text NOT NULL,
    sources text NOT NULL,
    last_used bigint,
    attributes text,
    bytes_per_second bigint,
    replaced_by text
);

CREATE TABLE public.token_traffic (
    digest text NOT NULL,
    requests bigint NOT NULL,
    bytes bigint NOT NULL,
    senders text NOT NULL
);

INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (1, 'ci@example.com', '127.0.0.1', 'Director', 'm-1', 'CreatedDirector', 'type: managed', 'type: managed
m-1
ci@example.com', 1798744230644);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (2, 'ci@example.com', '127.0.0.1', 'Director', 'm-2', 'CreatedDirector', 'type: managed', 'type: managed
m-2
ci@example.com', 1798744230948);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (3, 'ci@example.com', '127.0.0.1', 'Director', 'm-3', 'CreatedDirector', 'type: managed', 'type: managed
m-3
ci@example.com', 1798744231180);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (4, 'ci@example.com', '127.0.0.1', 'Director', 's-1', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-1
ci@example.com', 1798744231379);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (5, 'ci@example.com', '127.0.0.1', 'Director', 's-2', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-2
ci@example.com', 1798744231708);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (6, 'ci@example.com', '127.0.0.1', 'Director', 's-3', 'CreatedDirector', 'type: self_managed', 'type: self_managed
s-3
ci@example.com', 1798744232003);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (7, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'CreatedCluster', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true', 'type: managed; port: 8081; directors: m-1, m-2, m-3; tls.enabled: true; access.restriction.enabled: true; access.tokens.enabled: true
managed
ci@example.com', 1798744250604);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (8, 'ci@example.com', '127.0.0.1', 'Cluster', 'self-managed', 'CreatedCluster', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false', 'type: self_managed; port: 8081; directors: s-1, s-2, s-3; tls.enabled: true; access.restriction.enabled: false; access.tokens.enabled: false
self-managed
ci@example.com', 1798744251215);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (9, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'StartedRollout', 'rollout 1 to 1.1.0', 'rollout 1 to 1.1.0
managed
ci@example.com', 1798744264653);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (10, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-1 from 1.0.0 to 1.1.0: done
managed
usher', 1798744269611);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (11, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-2 from 1.0.0 to 1.1.0: done
managed
usher', 1798744273638);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (12, 'usher', '', 'Cluster', 'managed', 'EndedRolloutStep', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done', 'rollout 1 to 1.1.0; m-3 from 1.0.0 to 1.1.0: done
managed
usher', 1798744277689);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (13, 'usher', '', 'Cluster', 'managed', 'EndedRollout', 'rollout 1 to 1.1.0; completed', 'rollout 1 to 1.1.0; completed
managed
usher', 1798744278021);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (14, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token valid (3571e562f78984d0d463231251bb85d3); expires: never', 'created token valid (3571e562f78984d0d463231251bb85d3); expires: never
managed
ci@example.com', 1798744278864);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (15, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token scoped (0a8d6ae8434204d95d38de3a4289b960); expires: never; listeners: agents; sources: 192.0.2.0/24', 'created token scoped (0a8d6ae8434204d95d38de3a4289b960); expires: never; listeners: agents; sources: 192.0.2.0/24
managed
ci@example.com', 1798744279032);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (16, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'created token revoked (47c4e4fabaf84eff94f4bc3661ec44b7); expires: 2027-12-31T19:11:19.138Z', 'created token revoked (47c4e4fabaf84eff94f4bc3661ec44b7); expires: 2027-12-31t19:11:19.138z
managed
ci@example.com', 1798744279177);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (17, 'ci@example.com', '127.0.0.1', 'Cluster', 'managed', 'UpdatedCluster', 'revoked token revoked (47c4e4fabaf84eff94f4bc3661ec44b7)', 'revoked token revoked (47c4e4fabaf84eff94f4bc3661ec44b7)
managed
ci@example.com', 1798744279372);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (18, 'ci@example.com', '127.0.0.1', 'Cluster', 'declared', 'UpdatedCluster', 'revoked token leaked (8562d704f0d497dad629bbc3531a542b)', 'revoked token leaked (8562d704f0d497dad629bbc3531a542b)
declared
ci@example.com', 1798744279780);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (19, 'ci@example.com', '127.0.0.1', 'Cluster', 'disabled', 'DisabledCluster', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled', 'enabled: true → false; directors: x-1 disabled, x-2 disabled, x-3 disabled
disabled
ci@example.com', 1798744280039);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (20, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'CreatedDirector', 'type: managed', 'type: managed
spare
ci@example.com', 1798744280224);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (21, 'ci@example.com', '127.0.0.1', 'Director', 'spare', 'DisabledDirector', 'enabled: true → false', 'enabled: true → false
spare
ci@example.com', 1798744280447);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (22, 'ci@example.com', '127.0.0.1', 'Device', 'firewall', 'CreatedDevice', 'type: firewall; cluster: none → managed', 'type: firewall; cluster: none → managed
firewall
ci@example.com', 1798744280744);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (23, 'ci@example.com', '127.0.0.1', 'Device', 'switch', 'CreatedDevice', 'type: Schalter für Büro 7; director: none → spare', 'type: schalter für büro 7; director: none → spare
switch
ci@example.com', 1798744281358);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (24, 'ci@example.com', '127.0.0.1', 'Director', 'm-1', 'DrainedDirector', 'deadline for requests in flight: 2026-12-31T19:11:22.816Z', 'deadline for requests in flight: 2026-12-31t19:11:22.816z
m-1
ci@example.com', 1798744281886);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (25, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'CreatedCluster', 'type: pool; directors: p-1; access.restriction.enabled: false; access.tokens.enabled: true', 'type: pool; directors: p-1; access.restriction.enabled: false; access.tokens.enabled: true
pool
ci@example.com', 1798744283792);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (26, 'ci@example.com', '127.0.0.1', 'Cluster', 'discovered', 'CreatedCluster', 'type: pool; directors: ; access.restriction.enabled: false; access.tokens.enabled: false', 'type: pool; directors: ; access.restriction.enabled: false; access.tokens.enabled: false
discovered
ci@example.com', 1798744284671);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (27, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'created token acme (234c37f434572708d4087feb18936ddd); expires: never; attributes: {site=Hall 7, tenant=acme}; bytes_per_second: 10MiB', 'created token acme (234c37f434572708d4087feb18936ddd); expires: never; attributes: {site=hall 7, tenant=acme}; bytes_per_second: 10mib
pool
ci@example.com', 1798744285543);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (28, 'ci@example.com', '127.0.0.1', 'Cluster', 'pool', 'UpdatedCluster', 'rotated token acme (d7a105fdb31417b25cfee8229858318b); expires: never; attributes: {site=Hall 7, tenant=acme}; bytes_per_second: 10MiB; old token: acme.old-234c37f4 (234c37f434572708d4087feb18936ddd), until 2026-12-31T19:11:27.589Z', 'rotated token acme (d7a105fdb31417b25cfee8229858318b); expires: never; attributes: {site=hall 7, tenant=acme}; bytes_per_second: 10mib; old token: acme.old-234c37f4 (234c37f434572708d4087feb18936ddd), until 2026-12-31t19:11:27.589z
pool
ci@example.com', 1798744287776);
INSERT INTO public.activity (id, user_name, user_ip, object_type, object, action, description, search, created) VALUES (29, 'ci@example.com', '127.0.0.1', 'Cluster', 'samplers', 'CreatedCluster', 'type: pool; directors: t-1; access.restriction.enabled: false; access.tokens.enabled: false', 'type: pool; directors: t-1; access.restriction.enabled: false; access.tokens.enabled: false
samplers
ci@example.com', 1798744288300);

INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-1', NULL, 4, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-2', NULL, 5, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('s-3', NULL, 6, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-1', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-2', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('m-3', 'managed', 7, '');
INSERT INTO public.assignment (director, cluster, revision, content) VALUES ('spare', NULL, 8, '');

INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('estate', '-----BEGIN CERTIFICATE-----
MIIBuzCCAWCgAwIBAgIPFiDxG7ijjJ0+fXmOPJVnMAoGCCqGSM49BAMCMDwxOjA4
BgNVBAMMMVVzaGVyIGVzdGF0ZSBhNTdkNzZjYS1mNjg0LTQ4MTgtYjJlZS02NzRh
NGEyYWEyOTQwHhcNMjYxMjMxMTkwNTE2WhcNMzYxMjMwMTkxMDE2WjA8MTowOAYD
VQQDDDFVc2hlciBlc3RhdGUgYTU3ZDc2Y2EtZjY4NC00ODE4LWIyZWUtNjc0YTRh
MmFhMjk0MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEHBRgy1F3Wlki38eHL21U
C9p64JQjE8E8yuPNE6WoF/8b16fsbwNdVs+aZP8CVXpW/310APDmURXvv0xQDgRP
9aNFMEMwHQYDVR0OBBYEFHRr2CuLaI3/6CaC46klL4u8s8u1MBIGA1UdEwEB/wQI
MAYBAf8CAQAwDgYDVR0PAQH/BAQDAgEGMAoGCCqGSM49BAMCA0kAMEYCIQDYaHRM
CS0/UU2raJd2aWXKU4PsR5kUJXNNelq+xDlasQIhAK2hnoCHOaiEFwmGupq7W+jz
pzTI5zPt80c+JDcxu85Y
-----END CERTIFICATE-----
', 'AXEVb27sec8H9fMN5VP74ceysH1e2iOsuU2Ob74tN+tQsX9uObJYxAwHQJV05h1fsN8MsF5auEu0aj4gF+GiAX0VQ4E33QmkcFI0c1rBmSR3MyhHpBMfe9HXXjiSpnOj');
INSERT INTO public.authority (name, certificate, sealed_key) VALUES ('cluster-managed', '-----BEGIN CERTIFICATE-----
MIIBgzCCASmgAwIBAgIQAK/FNRxbivL3aUSwIVMSrDAKBggqhkjOPQQDAjAgMR4w
HAYDVQQDDBVVc2hlciBjbHVzdGVyIG1hbmFnZWQwHhcNMjYxMjMxMTkwNTUwWhcN
MzYxMjMwMTkxMDUwWjAgMR4wHAYDVQQDDBVVc2hlciBjbHVzdGVyIG1hbmFnZWQw
WTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAQ/9xESmtXG2SM+/iVWi20UeO/uKxtL
QUq4G4QtuGwKE7RERAtemk0qcnu1RCmnOkRRLTzKHBc9+gycJygAhBo4o0UwQzAd
BgNVHQ4EFgQUas59Zl00JmXOJ+lWf79I83zxNikwEgYDVR0TAQH/BAgwBgEB/wIB
ADAOBgNVHQ8BAf8EBAMCAQYwCgYIKoZIzj0EAwIDSAAwRQIhAOgHt6YIhcdiaPZ9
HQ+psnRulCSAE5NDBEBA/4UcBnbcAiApZ+H54EI7bZDJfEeuuiKzrnBEIO3+Ycr+
N/yezZ3D9w==
-----END CERTIFICATE-----
', 'AUSU/lelHE5c2YSspNg2PL2I8X3At25oSWuQbZjxAmO2NEmKKxB+45tpJ9pWvzj25T3UR18gNYucG0ZFeV7uzCRN9BzyHea4zWS1Ou2D4jAnTXxcu55wBxGhbToZSWRF');

INSERT INTO public.closure (token, gateway, connections) VALUES ('47c4e4fabaf84eff94f4bc3661ec44b7', 'edge 4e61f2b6', 0);
INSERT INTO public.closure (token, gateway, connections) VALUES ('8562d704f0d497dad629bbc3531a542b', 'edge 4e61f2b6', 0);

INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('managed', 'MANAGED', 8081, 1, 0, 1, '', '', '', 1, '["127.0.0.1","192.0.2.10-192.0.2.20","2001:db8::/32"]', 1, '{"configuration":1,"balancing":{"policy":"round_robin"},"health":{"check":"http","service":"http","path":"/health","interval":"500ms","timeout":"5s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":10,"minimum_per_second":10}}', 1, 1798744250528, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('self-managed', 'SELF_MANAGED', 8081, 1, 0, 1, '-----BEGIN CERTIFICATE-----
MIIBhTCCASygAwIBAgIUG04DiFJE+IiukX7g1xklMH6bxB0wCgYIKoZIzj0EAwIw
DzENMAsGA1UEAwwEbWVzaDAgFw0yNjEyMzExOTEwNTBaGA8yMTI2MTIwNzE5MTA1
MFowDzENMAsGA1UEAwwEbWVzaDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABEvW
S2R/44R6DbXSYOZb09RY33t78GvFSpxbAg/O8qrIBJ25YWck8BM46NCWiMFRsMGQ
xBAlg56i9eKbCnoRMDWjZDBiMB0GA1UdDgQWBBTvt97RkbzLlHjXzJwUp8YT2lu6
5zAfBgNVHSMEGDAWgBTvt97RkbzLlHjXzJwUp8YT2lu65zAPBgNVHRMBAf8EBTAD
AQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDRwAwRAIgJmOovIoXOK0X
XZ8vR3FTCkPcfXObPuilIAXr+yd/SlUCIDEMlBr3moeHy/uK9f4MVH6VXzfqO6OE
iT+28FTcctQs
-----END CERTIFICATE-----
', '', 'Ae+1N7Gm/aYXXPw5sl5s3lJqaqDY2MFmrQczsRCW/TzDYE2+FDUPwZ6s5bigCOSa+3EfsVBiWFjJubAmHY2JVZexY8UBACpYuOotlJLOt5rAcoBfMhw9EDjpjPOgmV+z31n1X0vkF9XVU6fdmaEWwxyJAbxtnApx/OMdqaBTXgIbtleBoGh3Lt8FeHSisWCv+EFsKpLB+AQ1ZSJoUndEqAXNxVjTVbFPviMc1xB0aqy24upP3fLRE0z0TNhPRs7rNzgzDUsS5DtU9U+wotLGzFKAXVqDIengc+0P4FTHXnaD8Q2zfclMPULyUklwXt5uU/+UlmX0jXzHqg0Q9gkOqjX7YhwVHCt0AdBhToQH', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"least_requests"},"health":{"check":"tcp","service":"http","path":"/health","interval":"2s","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"update":{"mode":"auto","method":"schedule","version":"1.0.0","cron":"0 2 * * 0","interval":"30s","drain_timeout":"1m","health_timeout":"5m","soak":"1m"}}', 1, 1798744250885, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('pool', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 1, '{"configuration":1,"balancing":{"policy":"least_requests","panic_threshold":40,"rebalance":{"automatic":true,"percent_per_second":2,"delay":"10s","grace":"30s","close_tcp":true}},"health":{"check":"tcp","service":"http","path":"/health","interval":"500ms","timeout":"400ms","silence_timeout":"20s","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"services":{"http":{"protocol":"auto","tls":{"enabled":false},"headers":{"set":{"Authorization":{"secret":"AY7DC+UQHJsEUWwA4W50zRjHhA2fQVJICGyXR9WZ2vBPTXKRCDVTh5ndegU04Hdgg0cgDtAtcFbhkYE2AdonGHUxRg=="},"X-Licence":{"secret":"AWZCOnrOSZTuvhn9Ag8zYZ4h5qOZHYPnS7zJRRRmcgfJIzQ/DWAb1IQvKpWubvwVctOmRp7RBDCLay9pEw=="},"X-Region":"eu-west","X-Scope-OrgID":{"token_attribute":"tenant"}},"remove":["Cookie"],"health_checks":false},"compression":"gzip"}},"issuers":[{"name":"pods","issuer":"kubernetes","audience":"usher","subjects":["sa:acme:*","sa:shop:agent"],"attributes":{"site":"Hall 7","tenant":{"claim":"/kubernetes.io/namespace"}},"bytes_per_second":"5MiB","keys_url":"http://127.77.0.1:901/keys"},{"name":"provider","issuer":"https://127.77.0.1:901/realm","audience":"telemetry","subjects":["*"],"attributes":{"tenant":"partners"},"bytes_per_second":"unlimited","ca":"-----BEGIN CERTIFICATE-----\nMIIBjDCCATKgAwIBAgIUChWU9b9LcDeXnAIV6r47+I/KvzYwCgYIKoZIzj0EAwIw\nEjEQMA4GA1UEAwwHY29udHJvbDAgFw0yNjEyMzExOTEwMDhaGA8yMTI2MTIwNzE5\nMTAwOFowEjEQMA4GA1UEAwwHY29udHJvbDBZMBMGByqGSM49AgEGCCqGSM49AwEH\nA0IABHGPJXkgFvCc9sUkucWKEr2j+yHMtmfFPgXd5jBkQcVo3BHJeB9cQKWiMavI\nKtrluHqPa/adCXS6IeTTmTQs/dejZDBiMB0GA1UdDgQWBBQ4PED6ZKKMIJkg3mNH\nVJ3pVuI0IzAfBgNVHSMEGDAWgBQ4PED6ZKKMIJkg3mNHVJ3pVuI0IzAPBgNVHRMB\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwCgYIKoZIzj0EAwIDSAAwRQIgOORa\ni1xD134qgr8BWzZzhRKgC55xxcdIqphAhLapVRcCIQCkWn4g+3uHumAVtJ7t+ygP\nQlOxJG7AVitBt4lJsFI4eQ==\n-----END CERTIFICATE-----\n"}],"pool":true}', 1, 1798744283315, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('discovered', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"least_requests"},"health":{"check":"tcp","service":"http","path":"/health","interval":"500ms","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"discover":{"dns":"collectors.test","services":{"http":901},"refresh":"30s","slow_start":"10s","resolvers":["127.0.0.1:953"]},"pool":true}', 1, 1798744284515, '', NULL);
INSERT INTO public.cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate, tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created, tls_also_trusted, growth) VALUES ('samplers', 'SELF_MANAGED', 8081, 1, 0, 0, '', '', '', 0, '[]', 0, '{"configuration":1,"balancing":{"policy":"consistent_hash","hash_on":"trace_id","drain_linger":"20s"},"health":{"check":"none","service":"http","path":"/health","interval":"500ms","timeout":"400ms","healthy_after":2,"unhealthy_after":2},"retry":{"budget_percent":20,"minimum_per_second":10},"services":{"http":{"protocol":"auto","tls":{"enabled":false},"path_prefix":"/otlp","host":"director","traces":{"export_size":"8MiB","part_size":"1MiB","gzip":true}}},"pool":true}', 1, 1798744288206, '', NULL);

INSERT INTO public.cluster_override (cluster, enabled, revision) VALUES ('disabled', 0, 2);

INSERT INTO public.cluster_update (cluster, state) VALUES ('self-managed', '{"settings":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * 0, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}","version":"1.0.0","since":1798744251874,"by_gateway":{"edge":"{mode=auto, method=schedule, version=1.0.0, cron=0 2 * * 0, interval=30s, time_zone=UTC, drain_timeout=1m, health_timeout=5m, soak=1m, canary=0, allow_version_skip=false}"},"replaced":[""],"reached":false,"suspended_because":"","queued":null,"holder":"","epoch":0,"term":0,"expires":0,"reach":0}');
INSERT INTO public.cluster_update (cluster, state) VALUES ('managed', '{"settings":"","version":"","since":0,"by_gateway":{},"replaced":[],"reached":false,"suspended_because":"1.1.0 was started by hand","queued":null,"holder":"","epoch":1,"term":1798744265034,"expires":0,"reach":0}');

INSERT INTO public.counter (kind, value) VALUES ('store', 2274721583176784);
INSERT INTO public.counter (kind, value) VALUES ('rollouts', 15);
INSERT INTO public.counter (kind, value) VALUES ('closures', 2);
INSERT INTO public.counter (kind, value) VALUES ('assignments', 8);
INSERT INTO public.counter (kind, value) VALUES ('devices', 2);
INSERT INTO public.counter (kind, value) VALUES ('tokens', 7);
INSERT INTO public.counter (kind, value) VALUES ('activity', 29);
INSERT INTO public.counter (kind, value) VALUES ('directors', 18);
INSERT INTO public.counter (kind, value) VALUES ('clusters', 13);

INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('firewall', 'firewall', NULL, 'managed', 1, 1798744280680, NULL);
INSERT INTO public.device (name, type, director, cluster, revision, created, address) VALUES ('switch', 'Schalter für Büro 7', 'spare', NULL, 1, 1798744281230, NULL);

INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-1', 'MANAGED', '127.77.0.1', 911, '{"http":901}', 1, NULL, 0, 1, 1798744230561, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-2', 'MANAGED', '127.77.0.1', 913, '{"http":901}', 1, NULL, 0, 1, 1798744230923, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('m-3', 'MANAGED', '127.77.0.1', 915, '{"http":901}', 1, NULL, 0, 1, 1798744231134, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-1', 'SELF_MANAGED', '127.77.0.1', 917, '{"http":901}', 1, NULL, 0, 1, 1798744231337, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-2', 'SELF_MANAGED', '127.77.0.1', 919, '{"http":901}', 1, NULL, 0, 1, 1798744231643, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('s-3', 'SELF_MANAGED', '127.77.0.1', 921, '{"http":901}', 1, NULL, 0, 1, 1798744231942, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('spare', 'MANAGED', '', 0, '{}', 0, NULL, 0, 2, 1798744280192, NULL);
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('p-1', 'SELF_MANAGED', '127.77.0.1', 0, '{"http":901}', 1, NULL, 0, 1, 1798744283315, '{"description":"Rack 7","pool":true}');
INSERT INTO public.director (name, type, address, port, services, enabled, enabled_before, delivered, revision, created, settings) VALUES ('t-1', 'SELF_MANAGED', '127.77.0.1', 0, '{"http":901}', 1, NULL, 0, 1, 1798744288206, '{"pool":true}');

INSERT INTO public.drain (director, user_name, deadline, forced, created) VALUES ('m-1', 'ci@example.com', 1798744282816, 0, 1798744281814);

INSERT INTO public.drain_command (director, given, process, activity) VALUES ('m-1', 1798744281814, 'f79c6733-34da-4531-9d2a-c711c652b075', 24);

INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-1', 'sha256:64d7113758b6ea3f79d7737c05959cca07044f6e20eb8b67d34677a4f2407f23', 1798744246477, 'sha256:7ca73a5efb22fd8fc9696ab4a76c1e01696c7756814c44c847250ae92fe5a8d1');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-2', 'sha256:7a11aef33847ccede2e013df8c0d29e1d8f8cbb89a6fe7048814dfb3dc636874', 1798744247519, 'sha256:607d7c12095be65018fff65b6a720a8c43287dd8c2e2519eb480910abb5b6f15');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('m-3', 'sha256:82170c7c4f386fb02a06ef6899d77c7447c421076d92064c1296417289cc69d2', 1798744247601, 'sha256:44346e4e15143988f493b3a2dd918b873feeab9b6da2b0224002e79e33007206');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-3', 'sha256:731c499cfe5d8d5adfb7695d3cb89d39cf27f6be8b8304be99e62b8d4764d6e0', 1798744247666, 'sha256:442d8891d1638d556aaa3322bd748a8af4dffa1cf45cb93b50fce6ef275ee530');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-2', 'sha256:dec53bda4399e1b51ce095b1b2f403f203430111ee27276d52bb1aed8d539808', 1798744247702, 'sha256:2df317e3d2af11d9a4d020e8e7502fede8166ce3de8dee103c8b7c414b1dc1ad');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('s-1', 'sha256:13010fa778e694966c9ffaabc1eb478b779eb25bc4edbc06917a608d1562956d', 1798744247945, 'sha256:432cbd964d778be1b4e3fd1338401a22d1964825382bfdb70331e547046a2115');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('spare', 'sha256:fb25dced72fe896d068a512ce984b1b912918ef82a0e5cbff8734960f8893ee0', 0, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('p-1', NULL, 0, 'nobody');
INSERT INTO public.enrolment (director, digest, used, public_key) VALUES ('t-1', NULL, 0, 'nobody');

INSERT INTO public.estate (id, name, epoch) VALUES (1, 'a57d76ca-f684-4818-b2ee-674a4a2aa294', 1);

INSERT INTO public.first_user (id, password_hash) VALUES (1, '$argon2id$v=19$m=7168,t=5,p=1$Pihy4IJl8ZCm2phIjpx2fQ$iHHurSUSuUbv4YHJxBfXBVqC+kEpfUyGnZJsCz3hyzA');

INSERT INTO public.gateway (name, seen, carried, address, settings_level) VALUES ('edge a5ecf6c3', 1798744219825, '', '127.0.0.1:8482', 6);
INSERT INTO public.gateway (name, seen, carried, address, settings_level) VALUES ('edge 4e61f2b6', 1798744311858, '', '127.0.0.1:8482', 6);

INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('verdict', 'edge a5ecf6c3', 1798744221148, '{"stopped":true,"findings":[],"listeners":[]}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('senders', 'edge a5ecf6c3', 1798744221151, '{"top":[],"silent":[],"silent_counts":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('15m', 'edge a5ecf6c3', 1798744221152, '{"end":0,"listeners":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('1d', 'edge a5ecf6c3', 1798744221154, '{"end":0,"listeners":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('senders', 'edge 4e61f2b6', 1798744311704, '{"top":[],"silent":[],"silent_counts":{}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('15m', 'edge 4e61f2b6', 1798744311706, '{"end":0,"listeners":{"agents":{"179874428":[1.463,0.0,1.0,0.0,0.0,0.0,0.0,0.0,0.463,0.0,0.0,0.0],"179874429":[11.537,0.0,0.0,0.0,0.0,0.0,0.0,0.0,11.537,0.0,0.0,0.0]}}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('1d', 'edge 4e61f2b6', 1798744311707, '{"end":0,"listeners":{"agents":{"2997907":[13.0,0.0,1.0,0.0,0.0,0.0,0.0,0.0,12.0,0.0,0.0,0.0]}}}');
INSERT INTO public.gateway_overview (part, gateway, written, content) VALUES ('verdict', 'edge 4e61f2b6', 1798744311700, '{"stopped":true,"findings":[],"listeners":[]}');

INSERT INTO public.gateway_report (gateway, written, report) VALUES ('edge a5ecf6c3', 1798744220010, '{"version":"0.4.0-SNAPSHOT","started_at":"2026-12-31T19:10:19.203Z","failed_checks":["listeners_bound"],"reload_problem":null,"listeners":[],"spools":[],"verdict":{"state":"all_delivered","severity":"ok","text":"nothing is being lost: no new deliveries"}}');
INSERT INTO public.gateway_report (gateway, written, report) VALUES ('edge 4e61f2b6', 1798744307821, '{"version":"0.4.0-SNAPSHOT","started_at":"2026-12-31T19:10:28.955Z","failed_checks":[],"reload_problem":null,"listeners":[{"name":"agents","protocol":"http","address":"127.0.0.1:8080","routes":[{"match":["path_prefix: /declared"],"target":{"cluster":"declared","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /disabled"],"target":{"cluster":"disabled","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":["path_prefix: /pool"],"target":{"cluster":"pool","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false},{"match":[],"target":{"cluster":"managed","service":"http","cluster_exists":true},"fallback":null,"copy_to":null,"token_waived":false}],"route_count":4,"certificates":[],"connections":0,"requests":13,"messages":null,"ledger":null,"copies":[],"refusals":{"cluster_disabled":8,"token_revoked":4}}],"spools":[],"verdict":{"state":"refusing","severity":"error","text":"senders to agents had a revoked token: refused 4 requests in the last minute"}}');

INSERT INTO public.gateway_traffic (step, gateway, traffic) VALUES (359748858, 'edge 4e61f2b6', 'c:managed 1 0 94208 94208 1 0 0
d:m-2 1 0 94208 94208 1 0 0
');

INSERT INTO public.incident (id, ended, amount, content) VALUES ('345a7428-1', 1798744297535, 8, '{"id":"345a7428-1","gateway":"edge","kind":"refusal","started_at":"2026-12-31T19:11:29.539Z","ended_at":"2026-12-31T19:11:37.535Z","listener":"agents","clusters":["declared","disabled","pool","managed"],"director":null,"quote":null,"code":"cluster_disabled","cause":"a cluster of agents was disabled","effect":"refused 8 requests","amount":8,"unit":"requests","senders":[{"address":"127.0.0.1","amount":8}]}');
INSERT INTO public.incident (id, ended, amount, content) VALUES ('345a7428-2', 1798744299532, 4, '{"id":"345a7428-2","gateway":"edge","kind":"refusal","started_at":"2026-12-31T19:11:35.536Z","ended_at":"2026-12-31T19:11:39.532Z","listener":"agents","clusters":["managed"],"director":null,"quote":null,"code":"token_revoked","cause":"senders to agents had a revoked token","effect":"refused 4 requests","amount":4,"unit":"requests","senders":[{"address":"127.0.0.1","amount":4}]}');

INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 0, 'm-1', '127.77.0.1', 911, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 1, 'm-2', '127.77.0.1', 913, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('managed', 2, 'm-3', '127.77.0.1', 915, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 0, 's-1', '127.77.0.1', 917, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 1, 's-2', '127.77.0.1', 919, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('self-managed', 2, 's-3', '127.77.0.1', 921, 100, '{"http":901}', '', NULL);
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('pool', 0, 'p-1', '127.77.0.1', 1, 100, '{"http":901}', '', '{"description":"Rack 7"}');
INSERT INTO public.member (cluster, "position", director, address, port, weight, services, zone, settings) VALUES ('samplers', 0, 't-1', '127.77.0.1', 1, 100, '{"http":901}', '', NULL);

INSERT INTO public.rollout (cluster, number, record) VALUES ('managed', 1, '{"version":"1.1.0","user":"ci@example.com","drain_timeout":60000,"health_timeout":300000,"soak":0,"canary":0,"allow_version_skip":false,"number":1,"from":"1.0.0","started":1798744264596,"goal":"UPDATE","roll_back_from_step":0,"pause_reason":"","skipped":[],"steps":[{"number":1,"director":"m-1","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798744265034,"state":"DONE","since":1798744269602,"unconfirmed_gateways":[],"problem":"","output":""},{"number":2,"director":"m-2","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798744269830,"state":"DONE","since":1798744273618,"unconfirmed_gateways":[],"problem":"","output":""},{"number":3,"director":"m-3","from":"1.0.0","to":"1.1.0","rollback":false,"started":1798744273878,"state":"DONE","since":1798744277639,"unconfirmed_gateways":[],"problem":"","output":""}],"reason":"","ended":1798744277971}');

INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'usher', '2026-12-31 19:10:13.91339', 0, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '1', 'settings level', 'SQL', 'V1__settings_level.sql', 155478272, 'usher', '2026-12-31 19:10:13.990554', 17, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '2', 'drain commands', 'SQL', 'V2__drain_commands.sql', 256457971, 'usher', '2026-12-31 19:10:14.041684', 23, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '3', 'director settings', 'SQL', 'V3__director_settings.sql', -278169586, 'usher', '2026-12-31 19:10:14.096129', 7, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '4', 'gateway reports', 'SQL', 'V4__gateway_reports.sql', -514197707, 'usher', '2026-12-31 19:10:14.124712', 28, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '5', 'cluster growth', 'SQL', 'V5__cluster_growth.sql', 1484198974, 'usher', '2026-12-31 19:10:14.177308', 7, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '6', 'token attributes', 'SQL', 'V6__token_attributes.sql', -1347858348, 'usher', '2026-12-31 19:10:14.205468', 14, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '7', 'token life', 'SQL', 'V7__token_life.sql', -1440898706, 'usher', '2026-12-31 19:10:14.246546', 25, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (9, '8', 'gateway overviews', 'SQL', 'V8__gateway_overviews.sql', -998532405, 'usher', '2026-12-31 19:10:14.289103', 13, true);
INSERT INTO public.schema_additions (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (10, '9', 'incidents', 'SQL', 'V9__incidents.sql', 1411804735, 'usher', '2026-12-31 19:10:14.332138', 17, true);

INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (1, '1', 'estate', 'SQL', 'V1__estate.sql', 1898669510, 'usher', '2026-12-31 19:10:12.673657', 195, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (2, '2', 'activity stands', 'SQL', 'V2__activity_stands.sql', -217246967, 'usher', '2026-12-31 19:10:13.011283', 20, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (3, '3', 'declared clusters', 'SQL', 'V3__declared_clusters.sql', 986843479, 'usher', '2026-12-31 19:10:13.084038', 15, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (4, '4', 'drains', 'SQL', 'V4__drains.sql', 1085580384, 'usher', '2026-12-31 19:10:13.12724', 19, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (5, '5', 'carried', 'SQL', 'V5__carried.sql', -2086725165, 'usher', '2026-12-31 19:10:13.173755', 14, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (6, '6', 'assignments', 'SQL', 'V6__assignments.sql', 1096886349, 'usher', '2026-12-31 19:10:13.223715', 39, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (7, '7', 'gateway address', 'SQL', 'V7__gateway_address.sql', 360280871, 'usher', '2026-12-31 19:10:13.312187', 17, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (8, '8', 'folded names', 'SQL', 'V8__folded_names.sql', -761927824, 'usher', '2026-12-31 19:10:13.367062', 22, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (9, '9', 'which store', 'SQL', 'V9__which_store.sql', 1116314605, 'usher', '2026-12-31 19:10:13.422049', 8, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (10, '10', 'also trusted', 'SQL', 'V10__also_trusted.sql', 824150331, 'usher', '2026-12-31 19:10:13.47016', 10, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (11, '11', 'rollouts', 'SQL', 'V11__rollouts.sql', -218004161, 'usher', '2026-12-31 19:10:13.51478', 53, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (12, '12', 'devices', 'SQL', 'V12__devices.sql', -967245711, 'usher', '2026-12-31 19:10:13.614375', 17, true);
INSERT INTO public.schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) VALUES (13, '13', 'zones', 'SQL', 'V13__zones.sql', -609543023, 'usher', '2026-12-31 19:10:13.676165', 17, true);

INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('0a8d6ae8434204d95d38de3a4289b960', 'managed', 'scoped', 'sha256:52a59ac2aa4d4580bbced2d91e652b9c1164de36821789ed8aed338b9b18a8f6', 1798744278997, NULL, NULL, '["agents"]', '["192.0.2.0/24"]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('47c4e4fabaf84eff94f4bc3661ec44b7', 'managed', 'revoked', 'sha256:536afb61fd1a734f3099c8c10a02265eabfb5f5f13dfe22f23ff4de5a0d5d0f5', 1798744279138, 1830280279138, 1798744279349, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('8562d704f0d497dad629bbc3531a542b', 'declared', 'leaked', 'sha256:8562d704f0d497dad629bbc3531a542b1eff9aee5e350e0b1a5f237946bafbf1', 1798744279770, NULL, 1798744279770, '[]', '[]', NULL, NULL, NULL, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('234c37f434572708d4087feb18936ddd', 'pool', 'acme.old-234c37f4', 'sha256:c980562ac8baaa292d382c0bab80410215d493d1baa02be158deb70fd61e26c4', 1798744285334, 1798744287589, NULL, '[]', '[]', NULL, '{"site":"Hall 7","tenant":"acme"}', 10485760, 'd7a105fdb31417b25cfee8229858318b');
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('d7a105fdb31417b25cfee8229858318b', 'pool', 'acme', 'sha256:1412ec4a66941de8a553a63160821bceca9f5581deb777ad842289bac49328d5', 1798744287589, NULL, NULL, '[]', '[]', NULL, '{"site":"Hall 7","tenant":"acme"}', 10485760, NULL);
INSERT INTO public.token (id, cluster, name, digest, created, expires, revoked, listeners, sources, last_used, attributes, bytes_per_second, replaced_by) VALUES ('3571e562f78984d0d463231251bb85d3', 'managed', 'valid', 'sha256:e9355c026641850f05373b1732156e36dfc6bfbf87ed0eab636501b1946b17fe', 1798744278759, NULL, NULL, '[]', '[]', 1798744302805, NULL, NULL, NULL);

INSERT INTO public.token_traffic (digest, requests, bytes, senders) VALUES ('sha256:e9355c026641850f05373b1732156e36dfc6bfbf87ed0eab636501b1946b17fe', 1, 0, '');

ALTER TABLE ONLY public.activity
    ADD CONSTRAINT activity_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.assignment
    ADD CONSTRAINT assignment_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.authority
    ADD CONSTRAINT authority_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.closure
    ADD CONSTRAINT closure_pkey PRIMARY KEY (token, gateway);

ALTER TABLE ONLY public.cluster_override
    ADD CONSTRAINT cluster_override_pkey PRIMARY KEY (cluster);

ALTER TABLE ONLY public.cluster
    ADD CONSTRAINT cluster_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.cluster_update
    ADD CONSTRAINT cluster_update_pkey PRIMARY KEY (cluster);

ALTER TABLE ONLY public.counter
    ADD CONSTRAINT counter_pkey PRIMARY KEY (kind);

ALTER TABLE ONLY public.device
    ADD CONSTRAINT device_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.director
    ADD CONSTRAINT director_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.drain_command
    ADD CONSTRAINT drain_command_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.drain
    ADD CONSTRAINT drain_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.enrolment
    ADD CONSTRAINT enrolment_pkey PRIMARY KEY (director);

ALTER TABLE ONLY public.estate
    ADD CONSTRAINT estate_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.first_user
    ADD CONSTRAINT first_user_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.gateway_overview
    ADD CONSTRAINT gateway_overview_pkey PRIMARY KEY (part, gateway);

ALTER TABLE ONLY public.gateway
    ADD CONSTRAINT gateway_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.gateway_report
    ADD CONSTRAINT gateway_report_pkey PRIMARY KEY (gateway);

ALTER TABLE ONLY public.gateway_traffic
    ADD CONSTRAINT gateway_traffic_pkey PRIMARY KEY (step, gateway);

ALTER TABLE ONLY public.incident
    ADD CONSTRAINT incident_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_director_key UNIQUE (director);

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_pkey PRIMARY KEY (cluster, "position");

ALTER TABLE ONLY public.retired_token
    ADD CONSTRAINT retired_token_pkey PRIMARY KEY (digest);

ALTER TABLE ONLY public.rollout_ledger
    ADD CONSTRAINT rollout_ledger_pkey PRIMARY KEY (cluster, rollout, step, gateway);

ALTER TABLE ONLY public.rollout
    ADD CONSTRAINT rollout_pkey PRIMARY KEY (cluster, number);

ALTER TABLE ONLY public.schema_additions
    ADD CONSTRAINT schema_additions_pk PRIMARY KEY (installed_rank);

ALTER TABLE ONLY public.schema_history
    ADD CONSTRAINT schema_history_pk PRIMARY KEY (installed_rank);

ALTER TABLE ONLY public.session
    ADD CONSTRAINT session_pkey PRIMARY KEY (digest);

ALTER TABLE ONLY public.token
    ADD CONSTRAINT token_digest_key UNIQUE (digest);

ALTER TABLE ONLY public.token
    ADD CONSTRAINT token_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.token_traffic
    ADD CONSTRAINT token_traffic_pkey PRIMARY KEY (digest);

CREATE INDEX activity_action ON public.activity USING btree (action, created, id);

CREATE INDEX activity_object ON public.activity USING btree (object, created, id);

CREATE INDEX activity_type ON public.activity USING btree (object_type, created, id);

CREATE INDEX cluster_folded ON public.cluster USING btree (lower(name));

CREATE INDEX director_folded ON public.director USING btree (lower(name));

CREATE UNIQUE INDEX enrolment_digest ON public.enrolment USING btree (digest);

CREATE INDEX gateway_seen ON public.gateway USING btree (seen);

CREATE INDEX schema_additions_s_idx ON public.schema_additions USING btree (success);

CREATE INDEX schema_history_s_idx ON public.schema_history USING btree (success);

CREATE INDEX session_created ON public.session USING btree (created);

CREATE INDEX session_used ON public.session USING btree (used);

CREATE INDEX token_cluster ON public.token USING btree (cluster, created, id);

CREATE UNIQUE INDEX token_name ON public.token USING btree (cluster, name) WHERE (revoked IS NULL);

CREATE TRIGGER activity_kept BEFORE TRUNCATE ON public.activity FOR EACH STATEMENT EXECUTE FUNCTION public.activity_stands();

CREATE TRIGGER activity_unchanged BEFORE DELETE OR UPDATE ON public.activity FOR EACH ROW EXECUTE FUNCTION public.activity_stands();

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_cluster_fkey FOREIGN KEY (cluster) REFERENCES public.cluster(name) ON DELETE CASCADE;

ALTER TABLE ONLY public.member
    ADD CONSTRAINT member_director_fkey FOREIGN KEY (director) REFERENCES public.director(name);

