# stage.py appends the navigation, from docs/README.md.
site_name: Meshspan
docs_dir: pages
site_dir: html
use_directory_urls: false
theme:
  font: false # no requests to other hosts
  features: [content.code.copy, navigation.footer, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}
markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc: {permalink: true}
