project = "Documentation"
extensions = ["myst_parser"]
html_theme = "furo"
html_static_path = ["_static"]
html_js_files = [("highwater/highwater-playground.js", {"type": "module"})]
html_extra_path = ["payments.story"]
suppress_warnings = ["misc.highlighting_failure", "toc.not_included"]
exclude_patterns = ["node_modules"]
