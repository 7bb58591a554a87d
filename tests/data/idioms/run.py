"""Runs scripts as a node would, for `make test-idioms`.

Reads a JSON list of scripts. Writes for each its `self.result` and the lines that it printed, or null if it failed.
"""

import json
import sys
import warnings
from typing import Any, Optional


def run(source: str) -> Optional[Any]:
    printed = []
    node = type("Node", (), {"now": lambda self: 0})()
    node.port, node.peers, node.books = "8001", ["8003", "8002"], {"8001": 1, "8002": 2}
    names = {"self": node, "print": lambda *values: printed.append(" ".join(map(str, values)))}
    try:
        exec(source, names)
        for name, value in names.items():
            if callable(value) and name != "print":
                setattr(type(node), name, value)
        node.on_timer()
        return json.loads(json.dumps([node.result, printed], default=list))
    except Exception:
        return None


warnings.simplefilter("ignore")
json.dump([run(source) for source in json.load(sys.stdin)], sys.stdout)
