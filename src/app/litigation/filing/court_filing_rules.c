#include "app/litigation/filing/court_filing_rules.h"

#include <stdio.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/request_pacer.h"
#include "intake/original.h"
#include "vault/vault.h"

enum { LINES = 100, BATCH = 8 * 1024 * 1024 };

json_t *court_filing_rules_decode(const struct court_sync_state *f)
{
    return json_parse(buf_bytes(&f->court_rules));
}

static size_t lower_of_court_and_bank_limit(const json_t *limits, const char *member,
                                            size_t bank_limit)
{
    const json_int_t v = json_member_int(limits, member);
    return v > 0 && (size_t)v < bank_limit ? (size_t)v : bank_limit;
}

struct court_limits court_get_request_limits(const struct court_sync_state *f)
{
    DEFER(json_unref) json_t *rules = court_filing_rules_decode(f);
    const json_t             *limits = json_object_get(rules, "limits");
    /* Uploads use only half of the parallel requests that the court allows, and nine tenths of the
     * requests per second, leaving the rest for queries. */
    const json_int_t          parallel = json_member_int(limits, "parallel_requests");
    const size_t              rate =
        lower_of_court_and_bank_limit(limits, "requests_per_second", PACED_PER_SECOND_MAX);
    return (struct court_limits){
        .lines = lower_of_court_and_bank_limit(limits, "batch_lines", LINES),
        .batch = lower_of_court_and_bank_limit(limits, "batch_bytes", BATCH),
        .piece = lower_of_court_and_bank_limit(limits, "chunk_bytes", UPLOAD_PIECE_MAX),
        .uploads = parallel < 2 ? 1 : (size_t)parallel / 2,
        .uploads_per_second = rate - rate / 10};
}

static bool lists_capability(const json_t *rules, const char *name)
{
    JSON_EACH(listed, json_object_get(rules, "capabilities"))
        if (bytes_eq(json_string_bytes(listed), bytes_str(name))) return true;
    return false;
}

struct lacking_capabilities court_lacking_capabilities(const struct court_sync_state *f)
{
    DEFER(json_unref) json_t   *rules = court_filing_rules_decode(f);
    struct lacking_capabilities lacking = {0};
    for (size_t i = 0; rules != NULL && i < COUNT_OF(court_capabilities); i++)
        if (!lists_capability(rules, court_capabilities[i]))
            lacking.names[lacking.n++] = court_capabilities[i];
    return lacking;
}

enum gz_err court_find_code_by_name(const struct court_sync_state *f, struct bytes name,
                                    char code[COURT_CODE_MAX + 1])
{
    DEFER(json_unref) json_t *rules = court_filing_rules_decode(f);
    const json_t             *courts = json_object_get(rules, "courts");
    if (rules == NULL) return GZ_BUSY;
    JSON_EACH(court, courts) {
        const char *found = json_string_value(json_object_get(court, "name"));
        const char *its = json_string_value(json_object_get(court, "code"));
        if (found == NULL || its == NULL || !bytes_eq(bytes_str(found), name)) continue;
        return snprintf(code, COURT_CODE_MAX + 1, "%s", its) <= COURT_CODE_MAX ? GZ_OK : GZ_MISSING;
    }
    return GZ_MISSING;
}

static uint64_t find_limit(const json_t *rules, const char *name, const char *match_field,
                           struct bytes match_value)
{
    JSON_EACH(court, json_object_get(rules, "courts")) {
        const json_int_t max = json_member_int(court, name);
        if (max > 0 && bytes_eq(json_member_bytes(court, match_field), match_value))
            return (uint64_t)max;
    }
    return UINT64_MAX;
}

uint64_t court_file_size_limit(const struct court_sync_state *f, const char *match_field,
                               struct bytes match_value)
{
    DEFER(json_unref) json_t *rules = court_filing_rules_decode(f);
    if (rules == NULL) return ORIGINAL_COURT_MAX;
    const uint64_t max = find_limit(rules, "file_bytes", match_field, match_value);
    return max == UINT64_MAX || max < VAULT_PLAIN_MAX ? max : VAULT_PLAIN_MAX;
}

uint64_t court_filing_size_limit(const struct court_sync_state *f, struct bytes code)
{
    DEFER(json_unref) json_t *rules = court_filing_rules_decode(f);
    return find_limit(rules, "filing_bytes", "code", code);
}

bool court_wants_loan_records(const struct court_sync_state *f)
{
    DEFER(json_unref) json_t *rules = court_filing_rules_decode(f);
    return json_member_bool(rules, "takes_records");
}

bool court_accepts_filing_kind(const json_t *rules, const char *kind)
{
    JSON_EACH(item, json_object_get(rules, "kinds")) {
        const char *own = json_string_value(json_object_get(item, "kind"));
        if (own != NULL && strcmp(own, kind) == 0) return true;
    }
    return false;
}
