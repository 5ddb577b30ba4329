site_name: Documentation
# Client-side navigation works only on the address that is named here; the test serves it there.
site_url: http://127.0.0.1:4380/handbook/
theme:
  name: material
  font: false
  palette:
    - scheme: default
      toggle: { icon: material/brightness-7, name: Dark }
    - scheme: slate
      toggle: { icon: material/brightness-4, name: Light }
  features:
    - navigation.instant
markdown_extensions:
  - md_in_html
  - pymdownx.superfences
extra_javascript: [{ path: highwater/highwater-playground.js, type: module }]
