version: 2

updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
    # The runtime dependencies, pure-rand and sucrase can change a trace, so each gets its own pull request.
    # The two QuickJS packages must match.
    groups:
      quickjs:
        patterns: ["*quickjs*"]
      development:
        dependency-type: development
        exclude-patterns: [pure-rand, sucrase]
        update-types: [minor, patch]
    ignore:
      # These types describe the oldest supported release of Node.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
