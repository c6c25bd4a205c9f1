apiVersion: v2
name: meshspan
description: Meshspan's backend, with optional watchers of Kafka clusters
type: application
version: 0.1.0
