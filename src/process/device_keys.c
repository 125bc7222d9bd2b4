#include "process/device_keys.h"

#include <stdio.h>
#include <unistd.h>

#include "api/page_site.h"
#include "base/refusal.h"
#include "host/alarm.h"
#include "host/sdf_signer.h"
#include "host/stream.h"
#include "process/process.h"
#include "process/process_store.h"
#include "vault/master_device.h"

static enum gz_err adopt_key(struct wanted_key w, const char *path, struct buf *why)
{
    struct sdf_key k;
    if (!key_name_has_form(w.name) || w.name.n > KEY_NAME_MAX) return GZ_MALFORMED;
    if (w.suite != SUITE_GM) return refuse(why, GZ_MALFORMED, "密码设备只支持 gm 套件 (SM2)\n");
    TRY(sdf_key_find(w.device, process_purpose_word(w.purpose), &k, why));
    return sdf_signer_adopt(&k, path, why);
}

enum gz_err device_keys_create(struct wanted_key w, const char *path, struct key *out)
{
    DEFER(buf_fini) struct buf        why = {0};
    DEFER(signer_free) struct signer *s = NULL;
    if (w.device == NULL) return signer_create(path, w.suite, w.purpose, w.name, out);
    /* Callers remove the file after any other error. */
    if (access(path, F_OK) == 0) return GZ_CONFLICT;
    const enum gz_err e = adopt_key(w, path, &why);
    stream_write(stderr, &why);
    if (e != GZ_OK) return why.n > 0 ? GZ_IO : e;
    TRY(signer_open(path, w.suite, w.purpose, w.name, &s));
    *out = *signer_key(s);
    return GZ_OK;
}

/* One thread at a time calls this. Only a change of the result is logged. */
static enum gz_err test_masters(const struct config *c,
                                enum gz_err (*test)(const struct master_source *, struct buf *),
                                struct buf *why)
{
    static enum gz_err before = GZ_OK;
    enum gz_err        e = GZ_OK;
    for (size_t i = 0; i < SIDES && e == GZ_OK; i++) {
        const struct master_source s = process_master_source(c, (enum vault_side)i);
        e = test(&s, why);
    }
    if (e == GZ_OK) alarm_clear(ALARM_DEVICE_DOWN, "master_device");
    else if (e != before && why->n > 0)
        alarm_raise(ALARM_DEVICE_DOWN, "master_device", "device", "%.*s", (int)why->n - 1,
                    (const char *)why->p);
    return before = e;
}

static enum gz_err refuse_while_waiting(void *, const struct http_request *,
                                        struct http_reply *reply)
{
    return page_write_problem(reply, 503, err_name(GZ_BUSY),
                              BYTES_LIT("进程正在等待密码设备 (device_down)，恢复后自动启动："
                                        "请用 guzheng check-config 查看原因"),
                              NULL);
}

enum gz_err device_keys_await(const char *process, const struct config *c)
{
    static const struct http_route routes[] = {{"GET", "/", refuse_while_waiting, 0},
                                               {"POST", "/", refuse_while_waiting, 0}};

    const struct http_options o = {.socket_path = config_text(c, "socket"),
                                   .threads = 1,
                                   .routes = routes,
                                   .routes_n = COUNT_OF(routes)};

    DEFER(http_server_close) struct http_server *commands = NULL;
    for (bool is_first = true;; is_first = false) {
        DEFER(buf_fini) struct buf why = {0};
        const enum gz_err          e = test_masters(c, master_device_check, &why);
        const bool                 waits = e == GZ_BUSY || e == GZ_DENIED;
        /* At the very first start, the socket's folder may not exist yet. */
        if (waits && is_first) (void)!http_server_open(&o, &commands);
        if (!waits || process_is_ended_within(1))
            return process_say(process, "密码设备 (master_device)", e, &why);
    }
}

bool device_keys_probe(const struct config *c)
{
    DEFER(buf_fini) struct buf why = {0};
    return test_masters(c, master_device_probe, &why) == GZ_OK;
}
