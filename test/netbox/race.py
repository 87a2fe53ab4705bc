"""Allocates addresses from many threads at once. Arguments: prefix id, threads, addresses per thread, node URLs.

Prints the addresses. After a connection error, timeout or 503, retries on the next node with the same Idempotency-Key.
"""

import sys
import threading
import time
import uuid

import pynetbox
import requests

prefix_id, threads, per_thread = map(int, sys.argv[1:4])
urls = sys.argv[4:]
allocated = []


def allocate(thread_index):
    for n in range(per_thread):
        key = str(uuid.uuid4())
        for attempt in range(1000):
            nb = pynetbox.api(urls[(thread_index + n + attempt) % len(urls)])
            nb.http_session.headers["Idempotency-Key"] = key
            try:
                prefix = nb.ipam.prefixes.get(prefix_id)
                allocated.append(prefix.available_ips.create({"dns_name": f"t{thread_index}-{n}"}))
                break
            except (requests.ConnectionError, requests.Timeout):
                pass
            except pynetbox.RequestError as error:
                if error.req.status_code != 503:
                    raise
            time.sleep(0.1)
        else:
            raise AssertionError("no node answered")


running = [threading.Thread(target=allocate, args=[index]) for index in range(threads)]
for thread in running:
    thread.start()
for thread in running:
    thread.join()
print(*allocated, sep="\n")
