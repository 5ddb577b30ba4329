content:
  sources:
    - url: .
ui:
  # The default UI is a download from outside the package registries, so this site has a bare one.
  bundle:
    url: ./ui
  supplemental_files: ./supplemental-ui
