import http.client, json, os, subprocess, sys, urllib.error, urllib.request

def may_open(card):
    body = json.dumps({"key": os.environ["DLSMS_KEY"], "card": card}).encode()
    call = urllib.request.Request(os.environ["DLSMS"] + "/v1/door:open", body, {"Content-Type": "application/json"})
    try:
        with urllib.request.urlopen(call, timeout=5) as response:
            answer = json.load(response)
        print(answer.get("reason"), flush=True)
        return answer.get("open") is True
    except urllib.error.HTTPError as refusal:  # 403 means that the key is wrong, expired or revoked.
        print("Refused:", refusal.code, file=sys.stderr)
    except (OSError, ValueError, http.client.HTTPException) as problem:
        print("No answer:", problem, file=sys.stderr)
    return False  # Don't retry later: the person may have left by then.

for line in sys.stdin:
    if line.strip() and may_open(line.strip()):
        subprocess.run(sys.argv[1:], stdin=subprocess.DEVNULL)
