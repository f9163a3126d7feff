"""For `keep_alive: true`: pytest collects its tests once, and forks for each run of them."""
import gc
import os
import sys

import pytest


@pytest.hookimpl(tryfirst=True)
def pytest_runtestloop(session):
    if not os.environ.pop("ORDEAL_KEEP_ALIVE", None):
        return
    session.config.pluginmanager.getplugin("capturemanager").suspend_global_capture(in_=True)
    sys.stdout.flush()
    gc.freeze()  # Otherwise each child copies the heap when it collects garbage.
    for value in sys.stdin:
        child = os.fork()
        if child == 0:
            os.environ["ORDEAL_VALUE"] = value.strip()
            return  # The child runs the tests, reports and exits as usual.
        code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        print("ordeal-exit", code if code >= 0 else 128 - code, flush=True)
    os._exit(0)
