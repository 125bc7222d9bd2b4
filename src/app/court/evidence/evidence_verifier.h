/* Verifies each submitted item of evidence against the courts' own copy of the chain and the keys
 * that they trust, never against what the filer or the bank says. Its result is a technical
 * verification (核验), not a judge's finding (认定). */
#pragma once
#include "app/court/filing_file_storage.h"
#include "core/verify.h"

/* The results of verifying evidence, from best to worst. The columns are the name, the code, the
 * Chinese label, and advice to the filer. Only results that prevent acceptance have advice. */
#define GATE_RESULTS(X)                                                                            \
    X(MATCHES, "matches", "一致", NULL)                                                            \
    X(LATE, "late", "一致，但存证较晚", NULL)                                                      \
    X(UNCERTIFIED, "uncertified", "未附证书", NULL)                                                \
    X(PENDING, "pending", "尚未核验", NULL)                                                        \
    X(KEY_REVOKED, "key_revoked", "密钥已停用",                                                    \
      "该证据存证时所用的密钥已因泄露停用：请说明情况，或另行举证")                                \
    X(NOT_ON_CHAIN, "not_on_chain", "链上无此存证", "法院的链上副本中无此存证：请核对所附证书")    \
    X(DIFFERS, "differs", "文件与存证不符", "文件与存证时的内容不同：请提交当时的原件")            \
    X(INVALID, "invalid", "证书无效", "存证证书无效：请重新取得证书")

enum evidence_verification_result {
#define GATE_RESULT_ENUM(name, code, word, advice) GATE_##name,
    GATE_RESULTS(GATE_RESULT_ENUM)
#undef GATE_RESULT_ENUM
        GATE_RESULTS_N
};
const char *evidence_result_name(enum evidence_verification_result r);
const char *evidence_result_label(enum evidence_verification_result r);
const char *evidence_result_advice(enum evidence_verification_result r);
/* Whether this verification result prevents the filing's acceptance. */
bool        evidence_result_blocks_filing(enum evidence_verification_result r);
/* Whether this verification result proves the file unaltered. */
bool        evidence_result_proves_unaltered(enum evidence_verification_result r);
/* Parses a verification result's code, such as "matches". GZ_MALFORMED: there is no such code. */
enum gz_err evidence_result_parse(const char *name, enum evidence_verification_result *out);

/* How long to wait for the court's copy of the chain to catch up. The copy syncs once a second, and
 * evidence that is filed right after its recording should not be reported as pending. */
enum { GATE_PATIENCE_MS = 3000 };

/* The context for verifying the evidence items of one request. */
struct evidence_verifier {
    const struct court   *court;
    /* Memory for all past and present versions of the trust policy (the trusted keys, and how many
     * must sign), as text and decoded. */
    struct buf            policy_text, policy_memory;
    struct policy_history history;
    /* The trusted keys and the required number of signatures, for a chain on which they never
     * change. */
    struct policy_version only_policy;
    struct verify_cache  *cache;
    /* How much longer to wait for the court's copy of the chain to catch up */
    int64_t               wait_left_ms;
};
void evidence_verifier_fini(struct evidence_verifier *g); /* Frees its contents. Use with DEFER. */
/* Prepares to verify evidence by loading the chain's trust policy (the trusted keys, and how many
 * must sign). GZ_BUSY: the policy is temporarily unavailable. */
enum gz_err evidence_verifier_init(const struct court *c, struct evidence_verifier *out);

/* The result of verifying one certificate. */
struct verified_certificate {
    enum evidence_verification_result result;
    bool                              is_corrected; /* a later record corrects this one */
    bool                              has_report;   /* if false, `report` is all zeros */
    struct verify_report              report;
    /* the certificate's bytes and scratch memory; `report` points into them */
    struct buf                        bytes, scratch;
};
/* Frees its contents. Use with DEFER. */
void        verified_certificate_fini(struct verified_certificate *c);
/* Verifies an uploaded file against its uploaded certificate. `certificate` is NULL if none was
 * given. If `file` is NULL, only the certificate is verified. */
enum gz_err evidence_verifier_check_file(struct evidence_verifier *g,
                                         const struct court_filer *filer, const struct upload *file,
                                         const struct upload         *certificate,
                                         struct verified_certificate *out);
/* Like evidence_verifier_check_file, for a certificate that the caller has already put into
 * out->bytes. */
enum gz_err evidence_verifier_check_loaded_cert(struct evidence_verifier    *g,
                                                const struct upload         *file,
                                                struct verified_certificate *out);
