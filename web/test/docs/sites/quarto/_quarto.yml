project:
  type: website
  resources: [highwater, "*.story"]
website:
  navbar:
    title: Documentation
format:
  html:
    theme: { light: default, dark: [default, dark.scss] }
    include-in-header:
      text: <script type="module" src="/highwater/highwater-playground.js"></script>
