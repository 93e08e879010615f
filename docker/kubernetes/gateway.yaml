# A StatefulSet, as each gateway needs a name that stays, and an address of its own for the sidecars.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gateway
spec:
  # config/sidecar.yaml and the certificate name each of them.
  replicas: 2
  serviceName: gateway
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: usher-gateway}
  template:
    metadata:
      labels: {app.kubernetes.io/name: usher-gateway}
    spec:
      # ready_delay and drain_timeout of config/gateway.yaml, and 15 s to close connections and store.
      terminationGracePeriodSeconds: 75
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
            matchLabels: {app.kubernetes.io/name: usher-gateway}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: usher-gateway}
      containers:
        - name: gateway
          image: usher
          args: [gateway, /etc/usher/gateway.yaml]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: POD_HOST
              value: $(POD_NAME).gateway.usher.svc.cluster.local
            # The number of event loops. Without it there is one for each processor of the node.
            - name: JDK_JAVA_OPTIONS
              value: -XX:ActiveProcessorCount=2
          ports:
            - {name: agents, containerPort: 8443}
            - {name: syslog-tcp, containerPort: 5514}
            - {name: syslog-udp, containerPort: 5514, protocol: UDP}
            - {name: admin, containerPort: 8480}
            - {name: control, containerPort: 8482}
            - {name: metrics, containerPort: 9464}
          # An admin address other than loopback has TLS. The kubelet does not verify the certificate.
          startupProbe:
            httpGet: {scheme: HTTPS, port: admin, path: /livez}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 120
          readinessProbe:
            httpGet: {scheme: HTTPS, port: admin, path: /readyz}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet: {scheme: HTTPS, port: admin, path: /livez}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          # Java allows a quarter of the memory limit for the heap, and as much for buffers. The other half is for the
          # JVM itself, TLS and the kernel's socket buffers. No CPU limit: throttling would stop the event loops.
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: config, mountPath: /etc/usher, readOnly: true}
            - {name: data, mountPath: /var/lib/usher}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          projected:
            sources:
              - configMap: {name: usher-gateway}
              - secret: {name: usher-tls}
              - secret: {name: usher-store}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
  # For the copy of the store, with which a new pod serves while PostgreSQL is away.
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
---
# Gives each gateway its name in DNS. Sidecars must reach one that is starting or draining too.
apiVersion: v1
kind: Service
metadata:
  name: gateway
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: usher-gateway}
  ports:
    - {name: admin, port: 8480, targetPort: admin}
    - {name: control, port: 8482, targetPort: control}
    - {name: metrics, port: 9464, targetPort: metrics}
---
# The address for Agents and Devices.
apiVersion: v1
kind: Service
metadata:
  name: usher
spec:
  type: LoadBalancer
  # Keeps the source address, which allow-lists, limits and the accounts of Devices need.
  externalTrafficPolicy: Local
  selector: {app.kubernetes.io/name: usher-gateway}
  ports:
    - {name: agents, port: 8443, targetPort: agents}
    - {name: syslog-tcp, port: 5514, targetPort: syslog-tcp}
    - {name: syslog-udp, port: 5514, targetPort: syslog-udp, protocol: UDP}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gateway
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: usher-gateway}
