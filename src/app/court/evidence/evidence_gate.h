/* The gate: each item of evidence that is handed in is checked against the courts' own copy of the
 * chain, with the courts' policy; no word of the filer's or the bank's counts. What it says is a
 * check (核验), not a finding (认定). */
#pragma once
#include "app/court/court_files.h"
#include "core/verify.h"

/* Worst last. Code, Chinese word, what to do where it hinders the acceptance. */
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

enum gate_result {
#define GATE_RESULT_ENUM(name, code, word, advice) GATE_##name,
    GATE_RESULTS(GATE_RESULT_ENUM)
#undef GATE_RESULT_ENUM
        GATE_RESULTS_N
};
const char *gate_result_name(enum gate_result r);
const char *gate_result_word(enum gate_result r);
const char *gate_result_advice(enum gate_result r);
bool        gate_result_hinders(enum gate_result r); /* the acceptance */
bool        gate_result_proves(enum gate_result r);  /* that it is what was fixed */
/* GZ_MALFORMED: no such code. */
enum gz_err gate_result_of(const char *name, enum gate_result *out);

/* Our copy follows the chain once a second, and who files at once is not to be told "later". */
enum { GATE_PATIENCE_MS = 3000 };

/* What items of one request are checked with. */
struct evidence_gate {
    const struct court   *court;
    struct buf            text, memory; /* of history */
    struct policy_history history;
    struct policy_version open; /* of a log with one policy */
    struct verify_cache  *cache;
    int64_t               patience_ms; /* for entries that our copy is about to have */
};
void        evidence_gate_fini(struct evidence_gate *g); /* for DEFER */
/* GZ_BUSY: the chain's policy cannot be judged by just now. */
enum gz_err evidence_gate_open(const struct court *c, struct evidence_gate *out);

/* One certificate as it was checked. */
struct gate_certificate {
    enum gate_result     result;
    bool                 is_corrected; /* a later record corrects it */
    bool                 has_report;   /* else the report is all zeros */
    struct verify_report report;
    struct buf           wire, work; /* what the report points into */
};
void        gate_certificate_fini(struct gate_certificate *c); /* for DEFER */
/* certificate NULL: none was given. file NULL: the certificate is checked by itself. */
enum gz_err evidence_gate_check(struct evidence_gate *g, const struct court_filer *filer,
                                const struct upload *file, const struct upload *certificate,
                                struct gate_certificate *out);
/* The same for a certificate that the caller has put into out->wire. */
enum gz_err evidence_gate_judge(struct evidence_gate *g, const struct upload *file,
                                struct gate_certificate *out);
