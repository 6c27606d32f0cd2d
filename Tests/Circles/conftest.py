import os

collect_ignore = [] if os.environ.get("OLD") else ["test_upgrade.py"]
