import http.client
import json
import os
import urllib.request

import pytest


def call(body=None):
    try:
        with urllib.request.urlopen(os.environ["WALLET_URL"], body, timeout=3) as response:
            return json.load(response)
    except (OSError, http.client.HTTPException, json.JSONDecodeError) as error:
        pytest.exit(f"the wallet is not available: {error}", returncode=os.EX_TEMPFAIL)


def test_a_deposit_raises_the_balance():
    before = call()["balance"]
    assert call(b"10")["balance"] >= before + 10


def test_the_balance_is_the_sum_of_all_deposits():
    for _ in range(3):
        call(b"5")
    books = call()
    assert books["balance"] == books["deposited"], "an update was lost"
