#include "app/people/audit_log_test_vector.h"

#include "base/text.h"
#include "compliance/audit_log_hash_chain.h"
#include "host/json_member.h"

static struct bytes take_first_word(struct bytes *rest)
{
    const struct bytes word = bytes_slice(*rest, 0, bytes_find(*rest, ' '));
    *rest = bytes_slice(*rest, word.n < rest->n ? word.n + 1 : word.n, rest->n);
    return word;
}

enum gz_err audit_log_test_vector_run(const json_t *test_vector, json_t **out)
{
    const json_t           *lines = json_object_get(test_vector, "lines");
    struct bytes            text = bytes_str(json_member_str(test_vector, "head"));
    struct audit_chain_head head, last = {0};
    struct hash             stored;
    uint64_t                count;
    if (!json_is_array(lines)) return GZ_MALFORMED;
    TRY(text_to_u64(take_first_word(&text), INT64_MAX, &count));
    TRY(text_from_hex(text, head.hash.b, HASH_SIZE));
    head.lines_n = (int64_t)count;
    enum audit_chain_verdict verdict = audit_chain_verify_against_saved_hash(&head, NULL);
    for (size_t i = 0; i < json_array_size(lines); i++) {
        if (!json_is_string(json_array_get(lines, i))) return GZ_MALFORMED;
        text = bytes_str(json_string_value(json_array_get(lines, i)));
        const enum gz_err e = text_from_hex(take_first_word(&text), stored.b, HASH_SIZE);
        last = audit_chain_append_line(last, text);
        if (e != GZ_OK || !hash_eq(stored, last.hash)) {
            *out = json_pack("{s{so}}", "answer", "log", json_sprintf("wrong %zu", i + 1));
            return GZ_OK;
        }
        if (last.lines_n == head.lines_n)
            verdict = audit_chain_verify_against_saved_hash(&head, &last.hash);
    }
    *out = json_pack("{s{ss}}", "answer", "log", audit_chain_verdict_name(verdict));
    return GZ_OK;
}
