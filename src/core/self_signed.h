/* The log of a bank that no court has joined (evidence format, "A self-signed log"). Its policy has
 * a `self` line and no witness. The log's own key dates each checkpoint, so that time is the bank's
 * statement and proves nothing to anybody else. Pure. */
#pragma once
#include "core/policy.h"

/* What every page and paper says of such a log. */
#define SELF_SIGNED_LABEL "本行自行存证，未经第三方见证"
/* The name on the signature line that carries the time. */
#define SELF_SIGNED_LINE_NAME "self-signed"

enum { SELF_SIGNER_NAME_MAX = 256 }; /* bytes */

/* The one test for this state. Returns false for NULL. */
bool         policy_is_self_signed(const struct policy *p);
/* The bank's full name, borrowed from the policy's text. It is empty if there are witnesses. */
struct bytes policy_self_signer(const struct policy *p);
/* Whether a record at this index was first signed by the bank alone. */
bool         policy_history_is_self_signed_at(const struct policy_history *h, uint64_t index);

/* Appends the bytes that the log's key signs: "self-signed/v1 LF time <t> LF" and the text. */
enum gz_err self_signed_message(uint64_t time, struct bytes text, struct buf *out);
/* GZ_MISSING: it is not this log key's dated line. GZ_MISMATCH: its time or signature is wrong. */
enum gz_err self_signed_verify_line(const struct note_line *line, const struct key *log,
                                    struct bytes text, struct key_cache *cache, uint64_t *time);

/* A report on a self-signed certificate has the bank's own time in quorum_time, and no
 * proven_time. */
struct verify_report;
/* Returns the bank's own time if the report is such a one and nothing has failed, or else 0. */
uint64_t verify_stated_time(const struct verify_report *r);
/* Returns quorum_time if witnesses gave it, or else 0. */
uint64_t verify_witnessed_time(const struct verify_report *r);
/* Whether all checks hold, and a witness is the only thing that the certificate lacks. */
bool     verify_lacks_only_witness(const struct verify_report *r);
