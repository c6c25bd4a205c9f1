version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: { interval: weekly }
    groups:
      opentelemetry:
        patterns: ["io.opentelemetry*"]
      others:
        patterns: ["*"]
        update-types: [minor, patch]
    ignore:
      # Newer versions do not run on JDK 17, or with Maven 3.8.
      - dependency-name: "com.google.errorprone:*"
      - dependency-name: "org.codehaus.plexus:plexus-compiler-javac-errorprone"
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
  - package-ecosystem: npm
    directory: /.ci/page
    schedule: { interval: monthly }
    groups:
      page-checks:
        patterns: ["*"]
  - package-ecosystem: docker
    directory: /deploy
    schedule: { interval: monthly }
    ignore:
      - dependency-name: eclipse-temurin
        update-types: ["version-update:semver-major"]
