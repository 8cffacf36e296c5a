# The settings of the site. stage.py adds the navigation, which it takes from the manual's index.
site_name: Culver
docs_dir: pages
site_dir: site
# Keeps the pages' paths, so that the relative links in their HTML hold.
use_directory_urls: false
theme:
  font: false # loads nothing from other servers
  features: [navigation.tabs, navigation.sections, content.code.copy]
markdown_extensions:
  - tables
  - pymdownx.superfences
  # Nested lists are indented by two spaces.
  - mdx_truly_sane_lists
  - toc: {permalink: true}
