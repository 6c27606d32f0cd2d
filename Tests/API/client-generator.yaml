# openapi-python-client has no image types, so pictures are read as bytes.
content_type_overrides:
  image/jpeg: application/octet-stream
  image/png: application/octet-stream
  image/webp: application/octet-stream
# Version 0.29.1 omits this import for a request with several content types.
post_hooks:
  - sed -i '1i from ...types import Unset' api/menu/add_picture.py
