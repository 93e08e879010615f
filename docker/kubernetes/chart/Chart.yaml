apiVersion: v2
name: usher
description: Gateway and load balancer for telemetry collectors
type: application
version: 0.8.0
kubeVersion: ">=1.29.0-0"
