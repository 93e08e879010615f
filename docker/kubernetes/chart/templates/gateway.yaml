{{- include "usher.checkVolume" . }}
{{- $file := include "usher.gatewayFile" . }}
{{- $config := fromYaml $file }}
{{- $own := pick $config "admin" "control" "metrics" }}
{{- $admin := include "usher.port" $config.admin }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: usher-gateway
data:
  gateway.yaml: |
    {{- nindent 4 $file }}
---
# A StatefulSet, as each gateway needs a name that stays, and an address of its own for the sidecars.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gateway
spec:
  replicas: {{ .Values.gateway.replicas }}
  serviceName: gateway
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: usher-gateway}
  template:
    metadata:
      labels: {app.kubernetes.io/name: usher-gateway}
      # A change of the file replaces the pods, one at a time.
      annotations: {checksum/config: {{ sha256sum $file | quote }} }
    spec:
      # The last 15 s are for closing connections and the store.
      terminationGracePeriodSeconds: {{ add .Values.gateway.preStopSeconds .Values.gateway.drainSeconds 15 }}
      {{- include "usher.pod" (dict "name" "usher-gateway" "own" .Values.gateway "all" .Values) | nindent 6 }}
      containers:
        - name: gateway
          image: {{ include "usher.image" . }}
          args: [gateway, /etc/usher/gateway.yaml]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: POD_HOST
              value: $(POD_NAME).{{ include "usher.gatewayDomain" . }}
            # A new pod warms up for as long as another one is ready.
            - name: USHER_WARM_UP_PEER
              value: gateway-ready.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:{{ $admin }}
          ports:
            {{- range include "usher.podPorts" . | fromJsonArray }}
            - {name: {{ quote .name }}, containerPort: {{ .port }}, protocol: {{ .protocol }} }
            {{- end }}
          # SIGTERM fails the readiness probe, and a node then drops what the load balancer still sends to it.
          lifecycle:
            preStop:
              exec: {command: [sleep, {{ quote .Values.gateway.preStopSeconds }}]}
          # An admin address other than loopback has TLS. The kubelet does not verify the certificate.
          startupProbe:
            httpGet: {scheme: HTTPS, port: {{ $admin }}, path: /livez}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 240 # with the longest warm-up
          readinessProbe:
            httpGet: {scheme: HTTPS, port: {{ $admin }}, path: /readyz}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet: {scheme: HTTPS, port: {{ $admin }}, path: /livez}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          resources: {{ toJson .Values.gateway.resources }}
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
  # For the spools, and for the copy of the store, with which a new pod serves while PostgreSQL is away.
  volumeClaimTemplates:
    {{- include "usher.volumeClaim" (dict "size" (include "usher.volumeSize" .) "all" .Values) | nindent 4 }}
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
    {{- range $name, $section := $own }}
    - {name: {{ $name }}, port: {{ include "usher.port" $section }}, targetPort: {{ include "usher.port" $section }} }
    {{- end }}
---
# Leads only to gateways that are ready.
apiVersion: v1
kind: Service
metadata:
  name: gateway-ready
spec:
  selector: {app.kubernetes.io/name: usher-gateway}
  ports:
    - {name: admin, port: {{ $admin }}, targetPort: {{ $admin }} }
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
