{{- if .Values.directors.enabled }}
{{- $file := include "usher.sidecarFile" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: usher-sidecar
data:
  sidecar.yaml: |
    {{- nindent 4 $file }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: director
data:
  {{- toYaml .Values.directors.files | nindent 2 }}
---
# The Directors, each with a sidecar. A pod's name is its Director's name.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: director
spec:
  replicas: {{ .Values.directors.replicas }}
  serviceName: director
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: usher-director}
  template:
    metadata:
      labels: {app.kubernetes.io/name: usher-director}
      annotations: {checksum/config: {{ list $file .Values.directors.files | toJson | sha256sum | quote }} }
    spec:
      # The last 30 s are for the Director to deliver what it has.
      terminationGracePeriodSeconds: {{ add .Values.directors.drainSeconds 30 }}
      {{- include "usher.pod" (dict "labels" "app.kubernetes.io/name: usher-director" "own" .Values.directors "root" .) | nindent 6 }}
      # The Director is here on purpose. The kubelet stops such a container only after all of `containers` have ended,
      # and the sidecar ends when the gateways have drained the Director.
      initContainers:
        - name: director
          restartPolicy: Always
          image: {{ quote .Values.directors.image }}
          args: {{ toJson .Values.directors.args }}
          # This does not decide about traffic, only when an update or a node's drain may stop the next pod. By then gateways
          # and sidecars must have found this one's new IP address: DNS keeps the old one for up to 30 s, and they for up to 10 s more.
          readinessProbe:
            httpGet: {{ toJson .Values.directors.health }}
            initialDelaySeconds: 75
            periodSeconds: 2
          resources: {{ toJson .Values.directors.resources }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: director-config, mountPath: /etc/director, readOnly: true}
      containers:
        - name: sidecar
          image: {{ include "usher.image" . }}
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
    {{- include "usher.volumeClaim" (dict "size" "1Gi" "all" .Values) | nindent 4 }}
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
{{- end }}
