#include "app/court/evidence/evidence_verifier.h"

#include <stdlib.h>
#include <time.h>

#include "app/verify/known_kinds.h"
#include "app/verify/policy_history.h"
#include "app/verify/report_fixing.h"
#include "core/self_signed.h"

enum { FILES_CHECK = 3, PAUSE_MS = 20 };

static const struct {
    const char *name, *word, *advice;
} results[GATE_RESULTS_N] = {
#define GATE_RESULT_ROW(name, code, word, advice) [GATE_##name] = {code, word, advice},
    GATE_RESULTS(GATE_RESULT_ROW)
#undef GATE_RESULT_ROW
};

const char *evidence_result_name(enum evidence_verification_result r)
{
    return results[r].name;
}

const char *evidence_result_label(enum evidence_verification_result r)
{
    return results[r].word;
}

const char *evidence_result_advice(enum evidence_verification_result r)
{
    return results[r].advice;
}

bool evidence_result_blocks_filing(enum evidence_verification_result r)
{
    return results[r].advice != NULL;
}

bool evidence_result_proves_unaltered(enum evidence_verification_result r)
{
    return r == GATE_MATCHES || r == GATE_LATE;
}

enum gz_err evidence_result_parse(const char *name, enum evidence_verification_result *out)
{
    for (size_t i = 0; i < GATE_RESULTS_N; i++)
        if (strcmp(results[i].name, name) == 0) {
            *out = (enum evidence_verification_result)i;
            return GZ_OK;
        }
    return GZ_MALFORMED;
}

/* --- loading the trusted keys against which certificates are verified ------------------------- */

void evidence_verifier_fini(struct evidence_verifier *g)
{
    buf_fini(&g->policy_text);
    buf_fini(&g->policy_memory);
    free(g->cache);
    *g = (struct evidence_verifier){0};
}

/* Loads every version of the chain's trust policy, which lists the trusted signing keys and how
 * many must sign. The members of a consortium chain can change the policy, whereas a log that
 * witnesses cosign keeps its first version. */
static enum gz_err load_history_of_trusted_signer_rules(struct evidence_verifier *g)
{
    const struct bank *records = g->court->records;
    struct policies   *policies = log_service_policies(records->log);
    const char        *why = NULL;
    if (!policies_has_history(policies)) {
        g->only_policy = (struct policy_version){.version = 1, .policy = records->policy};
        g->history = (struct policy_history){.n = 1, .versions = &g->only_policy};
        return GZ_OK;
    }
    TRY(policy_history_write(policies, log_service_checkpoints(records->log), records->origin,
                             &g->policy_text));
    const size_t room = policy_arena_size(g->policy_text.n);
    TRY(buf_reserve(&g->policy_memory, room));
    struct arena arena = {.p = g->policy_memory.p, .cap = room};
    return policy_history_decode(buf_bytes(&g->policy_text), &arena, &g->history, &why);
}

enum gz_err evidence_verifier_init(const struct court *c, struct evidence_verifier *out)
{
    out->court = c;
    out->wait_left_ms = GATE_PATIENCE_MS;
    out->cache = calloc(1, sizeof *out->cache);
    if (out->cache == NULL) return GZ_MEMORY;
    return load_history_of_trusted_signer_rules(out);
}

/* --- verifying one certificate ---------------------------------------------------------------- */

void verified_certificate_fini(struct verified_certificate *c)
{
    buf_fini(&c->bytes);
    buf_fini(&c->scratch);
    *c = (struct verified_certificate){0};
}

static void wait_until_chain_has_log_entry(struct evidence_verifier *g,
                                           const struct chain_files *chain, uint64_t index)
{
    const struct timespec pause = {.tv_nsec = PAUSE_MS * 1000000};
    for (; g->wait_left_ms > 0 && chain_size(chain) <= index; g->wait_left_ms -= PAUSE_MS)
        (void)nanosleep(&pause, NULL);
}

/* Compares the certificate with the entry at the same index in the court's copy of the chain. If
 * the record was corrected later, that is reported but is no failure, since the record still shows
 * what was recorded at the time. */
static enum gz_err compare_with_chain_copy(struct evidence_verifier    *g,
                                           struct verified_certificate *c)
{
    const struct chain_files *chain = log_service_chain(g->court->records->log);
    struct verify_report     *r = &c->report;
    struct chain_entry        entry;
    uint64_t                  by = 0;
    wait_until_chain_has_log_entry(g, chain, r->index);
    const enum gz_err e = chain_entry(chain, r->index, &entry);
    if (e == GZ_MISSING) {
        verify_judge_node(r, NODE_BEHIND);
        return GZ_OK;
    }
    TRY(e);
    if (!hash_eq(entry.fingerprint, r->fingerprint) || !bytes_eq(entry.org, r->entry.org)) {
        verify_judge_node(r, NODE_CONTRADICTS);
        return GZ_OK;
    }
    verify_judge_node(r, NODE_AGREES);
    return log_service_superseded(g->court->records->log, r->index, &c->is_corrected, &by);
}

/* Whether the certificate discloses the file with this hash. A valid certificate proves nothing
 * about any other file. */
static bool is_file_disclosed(const struct verify_report *r, const struct hash *sm3)
{
    for (size_t i = 0; i < r->disclosures_n; i++) {
        struct disclosed_file f;
        if (bytes_starts(r->disclosures[i].name, BYTES_LIT("file/")) &&
            disclosed_file_decode(&r->disclosures[i], &f) == GZ_OK && hash_eq(f.sm3, *sm3))
            return true;
    }
    return false;
}

/* Courts count in days, so a record made on the day of its event is never called late. */
static bool was_recorded_late(const struct verify_report *r)
{
    const struct fixing f = report_fixing(r);
    uint64_t            late_after_s = 0;
    return fixing_days(&f) != 0 && report_lateness(r, &late_after_s) == LATENESS_LATE;
}

static enum evidence_verification_result classify_verify_report(const struct verify_report *r,
                                                                const struct upload        *file)
{
    const enum verify_outcome node = r->outcomes[VERIFY_CHECKS - 1];
    if (r->check == FILES_CHECK) return GATE_DIFFERS;
    if (r->check == VERIFY_CHECKS) return GATE_NOT_ON_CHAIN;
    if (r->result == VERIFY_INVALID) return GATE_INVALID;
    if (file != NULL && !is_file_disclosed(r, &file->sm3)) return GATE_DIFFERS;
    /* The court's copy of the chain does not have this record yet. */
    if (node == OUTCOME_INCOMPLETE) return GATE_PENDING;
    /* The plaintiff's own signature is no better than no certificate. */
    if (verify_stated_time(r) != 0) return GATE_UNCERTIFIED;
    if (r->version != NULL && r->version->closed == POLICY_COMPROMISED) return GATE_KEY_REVOKED;
    return was_recorded_late(r) ? GATE_LATE : GATE_MATCHES;
}

static enum gz_err verify_file_certificate(struct evidence_verifier *g, const struct upload *file,
                                           struct verified_certificate *c)
{
    struct verify_file original = {0};
    if (file != NULL) original = (struct verify_file){file->size, file->sm3, file->sha256};
    const struct verify_given given = {
        .history = &g->history, .files_n = file != NULL, .files = &original, .cache = g->cache};
    const size_t room = verify_arena_size(c->bytes.n);
    TRY(buf_reserve(&c->scratch, room));
    struct arena arena = {.p = c->scratch.p, .cap = room};
    TRY(verify_with(buf_bytes(&c->bytes), &given, &arena, &c->report));
    return c->report.result == VERIFY_INVALID ? GZ_OK : compare_with_chain_copy(g, c);
}

enum gz_err evidence_verifier_check_file(struct evidence_verifier *g,
                                         const struct court_filer *filer, const struct upload *file,
                                         const struct upload         *certificate,
                                         struct verified_certificate *out)
{
    out->result = certificate == NULL ? GATE_UNCERTIFIED : GATE_INVALID;
    if (certificate == NULL) return GZ_OK;
    const enum gz_err e =
        court_file_read(g->court, filer, certificate, CERTIFICATE_SIZE_MAX, &out->bytes);
    if (e == GZ_LIMIT) return GZ_OK;
    TRY(e);
    return evidence_verifier_check_loaded_cert(g, file, out);
}

enum gz_err evidence_verifier_check_loaded_cert(struct evidence_verifier    *g,
                                                const struct upload         *file,
                                                struct verified_certificate *out)
{
    TRY(verify_file_certificate(g, file, out));
    out->has_report = true;
    out->result = classify_verify_report(&out->report, file);
    return GZ_OK;
}
