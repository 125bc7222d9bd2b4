/* A real log for a bank's fixture, whose only witness answers "nothing cosigned yet" and cosigns
 * nothing. */
#pragma once
#include "app/bank_fixture.h"

struct fixture_log {
    struct signer      *log_signer, *court_signer;
    struct buf          genesis;
    struct log_service *log;
    char                folder[FIXTURE_PATH];
    bool                is_self_signed;
};

static inline void make_genesis(const struct bank_fixture *f, struct fixture_log *w)
{
    DEFER(buf_fini) struct buf log = {0}, witness = {0}, bank = {0}, court = {0}, quorum = {0};
    struct key                 log_key, witness_key, court_key;
    assert_ok(signer_create(fixture_path(f, "log.pem"), SUITE_GM, KEY_LOG,
                            BYTES_LIT("guzheng/test"), &log_key));
    assert_ok(signer_create(fixture_path(f, "witness.pem"), SUITE_GM, KEY_WITNESS,
                            BYTES_LIT("court.sd"), &witness_key));
    assert_ok(signer_open(fixture_path(f, "log.pem"), SUITE_GM, KEY_LOG, BYTES_LIT("guzheng/test"),
                          &w->log_signer));
    assert_ok(signer_create(fixture_path(f, "court.pem"), SUITE_GM, KEY_SUBMISSION,
                            BYTES_LIT("court.sd"), &court_key));
    assert_ok(signer_open(fixture_path(f, "court.pem"), SUITE_GM, KEY_SUBMISSION,
                          BYTES_LIT("court.sd"), &w->court_signer));
    assert_ok(key_encode(&court_key, &court));
    assert_ok(key_encode(&log_key, &log));
    assert_ok(key_encode(&witness_key, &witness));
    assert_ok(key_encode(signer_key(f->signer), &bank));
    assert_ok(w->is_self_signed ? buf_add_str(&quorum, "self ccb.sd")
                                : buf_addf(&quorum, "witness w %.*s %s\\nquorum w", (int)witness.n,
                                           (char *)witness.p, f->peer_url));
    assert_ok(buf_addf(&w->genesis,
                       "{\"type\":\"guzheng/genesis/v1\",\"origin\":\"guzheng/test\","
                       "\"suite\":\"gm\",\"created_at\":\"2026-01-01T00:00:00Z\","
                       "\"organisations\":[{\"name\":\"ccb.sd\",\"role\":\"bank\","
                       "\"submission\":\"%.*s\",\"receipt\":null,\"from_index\":0,"
                       "\"until_index\":null},{\"name\":\"court.sd\",\"role\":\"court\","
                       "\"submission\":\"%.*s\",\"receipt\":null,\"from_index\":0,"
                       "\"until_index\":null}],\"policy\":\"log %.*s\\n%.*s"
                       "\\n\",\"continues\":null}",
                       (int)bank.n, (char *)bank.p, (int)court.n, (char *)court.p, (int)log.n,
                       (char *)log.p, (int)quorum.n, (char *)quorum.p));
}

static inline void open_log(struct bank_fixture *f, struct fixture_log *w)
{
    DEFER(buf_fini) struct buf why = {0};
    const struct log_options   o = {
        .folder = w->folder, .genesis = buf_bytes(&w->genesis), .signer = w->log_signer};
    assert_ok(log_service_open(&o, &w->log, &why));
    f->bank.log = w->log;
}

static inline void fixture_log_init(struct bank_fixture *f, struct fixture_log *w)
{
    make_genesis(f, w);
    snprintf(w->folder, sizeof w->folder, "%s", fixture_path(f, "log"));
    assert_ok(folder_make(w->folder, 0700));
    open_log(f, w);
}

static inline void fixture_log_fini(struct fixture_log *w)
{
    log_service_close(&w->log);
    signer_free(&w->court_signer);
    signer_free(&w->log_signer);
    buf_fini(&w->genesis);
}
