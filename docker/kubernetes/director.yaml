# Three Directors, each with a sidecar. A pod's name is its Director's name.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: director
spec:
  # The Directors of a cluster cannot be changed later: do not scale this.
  replicas: 3
  serviceName: director
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: usher-director}
  template:
    metadata:
      labels: {app.kubernetes.io/name: usher-director}
    spec:
      # drain_timeout of config/sidecar.yaml, and 30 s for the Director to deliver what it has.
      terminationGracePeriodSeconds: 90
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app.kubernetes.io/name: usher-director}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: usher-director}
      # The Director is here on purpose. The kubelet stops such a container only after all of `containers` have ended,
      # and the sidecar ends when the gateways have drained the Director.
      initContainers:
        - name: director
          restartPolicy: Always
          image: otel/opentelemetry-collector-contrib:0.128.0
          args: [--config=/etc/director/collector.yaml]
          ports:
            - {name: otlp-grpc, containerPort: 4317}
            - {name: otlp-http, containerPort: 4318}
            - {name: syslog, containerPort: 5514}
            - {name: syslog-udp, containerPort: 5514, protocol: UDP}
            - {name: health, containerPort: 13133}
          # This does not decide about traffic, only when an update or a node's drain may stop the next pod. By then gateways
          # and sidecars must have found this one's new IP address: DNS keeps the old one for up to 30 s, and they for up to 10 s more.
          readinessProbe:
            httpGet: {port: health, path: /}
            initialDelaySeconds: 75
            periodSeconds: 2
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: director-config, mountPath: /etc/director, readOnly: true}
      containers:
        - name: sidecar
          image: usher
          args: [sidecar, /etc/usher/sidecar.yaml, --director, "$(POD_NAME)"]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
          ports:
            - {name: coordination, containerPort: 8081}
          # Its heap is at most 48 MiB, whatever the limit.
          resources:
            requests: {cpu: 50m, memory: 256Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: config, mountPath: /etc/usher, readOnly: true}
            # Each sidecar sees only its own key.
            - {name: enrolment, mountPath: /etc/usher-enrolment.key, subPathExpr: "$(POD_NAME)", readOnly: true}
            - {name: data, mountPath: /var/lib/usher}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: director-config
          configMap: {name: director}
        - name: config
          projected:
            sources:
              - configMap: {name: usher-sidecar}
              - configMap: {name: usher-ca}
        - name: enrolment
          secret: {secretName: usher-enrolment}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
  # For the sidecar's identity: its enrolment key works only once.
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
---
# Gives each Director its name in DNS. The gateways decide which of them get traffic, also while one drains.
apiVersion: v1
kind: Service
metadata:
  name: director
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: usher-director}
  ports:
    - {name: coordination, port: 8081, targetPort: coordination}
---
# Keeps the majority.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: director
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: usher-director}
