groups:
  - id: registry.shared
    type: attribute_group
    display_name: Shared attributes
    stability: development
    brief: Attributes of no single family.
    attributes:
      - id: mesh.node.id
        type: string
        brief: The node.
        examples: [node-3]
        java: nodeId
        stability: development
