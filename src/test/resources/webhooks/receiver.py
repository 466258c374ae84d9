"""A webhook receiver for UvicornWebhookTest. Usage: receiver.py PORT SECRET TOKEN"""
import base64
import hmac
import sys

import uvicorn

port, secret, token = sys.argv[1:]


def status_of(path, headers, body):
    if headers.get(b"authorization") != f"Bearer {token}".encode():
        return 401
    signed = b".".join([headers[b"webhook-id"], headers[b"webhook-timestamp"], body])
    digest = hmac.digest(base64.b64decode(secret.removeprefix("whsec_")), signed, "sha256")
    if not hmac.compare_digest(headers[b"webhook-signature"], b"v1," + base64.b64encode(digest)):
        return 403
    return 429 if path == "/busy" else 204


async def app(scope, receive, send):
    body, more = b"", True
    while more:
        part = await receive()
        body, more = body + part.get("body", b""), part.get("more_body")
    status = status_of(scope["path"], dict(scope["headers"]), body)
    headers = [(b"retry-after", b"600")] if status == 429 else []
    await send({"type": "http.response.start", "status": status, "headers": headers})
    await send({"type": "http.response.body"})


uvicorn.run(app, host="127.0.0.1", port=int(port), http="httptools", lifespan="off")
