dependencies:
  - role: layout
