"""Runs ClickHouse's engine with its own HTTP listener, until standard input ends.

Argument: the folder of the package chdb-core. The working directory has config.xml and gets the data.
"""

import os
import sys
import threading


def end_with_parent():
    sys.stdin.buffer.read()
    os._exit(0)


home = os.getcwd()
# The import starts a session, which must not find config.xml.
os.chdir(sys.argv[1])
sys.path.insert(0, sys.argv[1])
from chdb import _chdb

os.chdir(home)
threading.Thread(target=end_with_parent, daemon=True).start()
_chdb.query(
    "SYSTEM START LISTEN HTTP; "
    "SELECT sleepEachRow(1) FROM system.numbers SETTINGS max_block_size = 1 FORMAT Null",
    "TSV",
    path=os.path.join(home, "data"),
)
