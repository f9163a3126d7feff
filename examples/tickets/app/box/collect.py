"""Charges the orders whose job was lost: web can crash before it queues the job, Redis can forget it, and the worker can die with it."""
import logging
import time

import django
from django.db import connection

django.setup()

from .models import Order
from .tasks import charge

waiting = set()
while True:
    time.sleep(10)
    try:
        before, waiting = waiting, set(Order.objects.filter(state="paying").values_list("id", flat=True))
        for order in sorted(before & waiting):
            charge(str(order))
    except Exception as error:
        logging.warning("will try again: %s", error)
    connection.close()
