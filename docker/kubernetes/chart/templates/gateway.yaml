{{- include "usher.checkValues" . }}
{{- include "usher.checkVolume" . }}
{{- $hasStore := include "usher.hasStore" . }}
{{- $volumeSize := include "usher.volumeSize" . }}
{{- $name := include "usher.workloadName" . }}
{{- $labels := include "usher.gatewayLabels" . }}
{{- $file := include "usher.gatewayFile" . }}
{{- $config := fromYaml $file }}
{{- $own := pick $config "admin" "control" "metrics" }}
{{- $admin := include "usher.port" $config.admin }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "usher.name" . }}-gateway
data:
  gateway.yaml: |
    {{- nindent 4 $file }}
---
{{- if $hasStore }}
# A StatefulSet, as each gateway needs a name that stays, and an address of its own for the sidecars.
{{- end }}
apiVersion: apps/v1
kind: {{ include "usher.workloadKind" . }}
metadata:
  name: {{ $name }}
spec:
  {{- if not (.Values.autoscaling).enabled }}
  replicas: {{ .Values.gateway.replicas }}
  {{- end }}
  {{- if $volumeSize }}
  serviceName: {{ $name }}
  podManagementPolicy: Parallel
  {{- else }}
  # An old pod stops only when a new pod is ready to take its place.
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 25%}
  {{- end }}
  selector:
    matchLabels: { {{- $labels }}}
  template:
    metadata:
      labels: { {{- $labels }}}
      # A change of the file replaces the pods, one at a time.
      annotations: {checksum/config: {{ sha256sum $file | quote }} }
    spec:
      # The last 15 s are for closing connections and the store.
      terminationGracePeriodSeconds: {{ add .Values.gateway.preStopSeconds (include "usher.readyDelaySeconds" .) .Values.gateway.drainSeconds 15 }}
      {{- include "usher.pod" (dict "labels" $labels "own" .Values.gateway "root" .) | nindent 6 }}
      containers:
        - name: gateway
          image: {{ include "usher.image" . }}
          args: [gateway, /etc/usher/gateway.yaml]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            {{- if $hasStore }}
            - name: POD_HOST
              value: $(POD_NAME).{{ include "usher.gatewayDomain" . }}
            # A new pod warms up for as long as another one is ready.
            - name: USHER_WARM_UP_PEER
              value: gateway-ready.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:{{ $admin }}
            {{- end }}
          ports:
            {{- range include "usher.podPorts" . | fromJsonArray }}
            - {name: {{ quote .name }}, containerPort: {{ .port }}, protocol: {{ .protocol }} }
            {{- end }}
          # SIGTERM fails the readiness probe, and a node then drops what the load balancer still sends to it.
          lifecycle:
            preStop:
              exec: {command: [sleep, {{ quote .Values.gateway.preStopSeconds }}]}
          {{- if $config.admin.tls }}
          # An admin address other than loopback has TLS. The kubelet does not verify the certificate.
          {{- end }}
          startupProbe:
            {{- include "usher.probe" (dict "admin" $config.admin "path" "/livez") | nindent 12 }}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 240 # with the longest warm-up
          readinessProbe:
            {{- include "usher.probe" (dict "admin" $config.admin "path" "/readyz") | nindent 12 }}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            {{- include "usher.probe" (dict "admin" $config.admin "path" "/livez") | nindent 12 }}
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
              - configMap: {name: {{ include "usher.name" . }}-gateway}
              {{- /* The kubelet updates these files when a Secret is renewed, because they are mounted without subPath. */}}
              {{- with include "usher.tlsSecret" . }}
              - secret: {name: {{ toYaml . }}}
              {{- end }}
              {{- if $hasStore }}
              - secret: {name: usher-store}
              {{- end }}
              {{- with include "usher.metricsSecret" . }}
              - secret: {name: {{ . }}}
              {{- end }}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
  {{- if $volumeSize }}
  # For the spools, and for the copy of the store, with which a new pod serves while PostgreSQL is away.
  volumeClaimTemplates:
    {{- include "usher.volumeClaim" (dict "size" $volumeSize "all" .Values) | nindent 4 }}
  {{- else }}
        - name: data
          emptyDir: {sizeLimit: {{ include "usher.emptyDirSize" . }}}
  {{- end }}
{{- if $hasStore }}
---
# Gives each gateway its name in DNS. Sidecars must reach one that is starting or draining too.
apiVersion: v1
kind: Service
metadata:
  name: gateway
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { {{- $labels }}}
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
  selector: { {{- $labels }}}
  ports:
    - {name: admin, port: {{ $admin }}, targetPort: {{ $admin }} }
{{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { {{- $labels }}}
