# The settings of the site. stage.py adds the navigation, which it takes from the manual's index.
site_name: Culver
docs_dir: pages
site_dir: site
# Keeps the pages' paths, so that the relative links in their HTML hold.
use_directory_urls: false
theme:
  custom_dir: theme
  font: false
  features: [navigation.tabs, navigation.sections, content.code.copy]
markdown_extensions:
  - tables
  - sane_lists
  - pymdownx.superfences:
      # The browser loads the script that draws these diagrams from the internet.
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
  - toc: {permalink: true}
