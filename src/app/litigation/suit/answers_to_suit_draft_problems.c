#include "app/litigation/suit/answers_to_suit_draft_problems.h"

#include "app/record/loan_text_encryption.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/litigation/staff_answers_to_suit_draft_problems.h"

static const struct bytes sealed_as = BYTES_LIT("answer to a demand");

struct answer_decryption_context {
    const struct litigation_context *l;
    json_t                          *answers;
};

static enum gz_err decrypt_answer_to_draft_problem(
    void *ctx, const struct stored_answer_to_suit_draft_problem *a)
{
    const struct answer_decryption_context *x = ctx;
    DEFER(wiped_buf_fini) struct buf        text = {0};
    TRY(loan_text_decrypt(x->l->bank, x->l->db, a->matter_id, sealed_as, a->sealed, &text));
    DEFER(json_unref) json_t *answer = json_parse(buf_bytes(&text));
    const char               *key = json_member_str(answer, "key");
    if (answer == NULL) return GZ_CORRUPT;
    json_object_del(x->answers, key);
    if (json_object_get(answer, "words") == NULL) return GZ_OK;
    return json_object_set(x->answers, key, answer) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err read_answers_to_suit_draft_problems(const struct litigation_context *l,
                                                int64_t matter_id, json_t **out)
{
    DEFER(json_unref) json_t              *answers = json_object();
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    if (answers == NULL) return GZ_MEMORY;
    TRY(visit_stored_answers_to_suit_draft_problems(
        l->db, matter_id, decrypt_answer_to_draft_problem,
        &(struct answer_decryption_context){l, answers}));
    *out = json_incref(answers);
    return GZ_OK;
}

static enum gz_err encrypt_answer_to_draft_problem(const struct litigation_context *l,
                                                   int64_t matter_id, const json_t *answer,
                                                   struct buf *sealed)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const size_t                     n = json_dumpb(answer, NULL, 0, JSON_COMPACT);
    TRY(buf_reserve(&text, n));
    text.n = json_dumpb(answer, (char *)text.p, n, JSON_COMPACT);
    return loan_text_encrypt(l->bank, l->db, matter_id, sealed_as, buf_bytes(&text), sealed);
}

enum gz_err store_answer_to_suit_draft_problem(const struct litigation_context *l,
                                               const struct account *by, int64_t matter_id,
                                               const json_t *answer, struct time now)
{
    DEFER(buf_fini) struct buf sealed = {0};
    DEFER(json_unref) json_t  *whole =
        json_pack("{s:s, s:I}", "by", by->person, "at_ms", (json_int_t)time_to_ms(now));
    struct matter m;
    if (json_object_update(whole, (json_t *)(uintptr_t)answer) != 0) return GZ_MEMORY;
    TRY(encrypt_answer_to_draft_problem(l, matter_id, whole, &sealed));
    DB_BEGIN(l->db);
    TRY(matter_get_id(l->db, matter_id, &m));
    TRY(insert_answer_to_suit_draft_problem(
        l->db, &(struct stored_answer_to_suit_draft_problem){matter_id, buf_bytes(&sealed)}));
    const struct audit a = {.at_ms = time_to_ms(now),
                            .action = BYTES_LIT("suit_demand_answered"),
                            .matter = bytes_str(m.handle),
                            .who = bytes_str(by->name),
                            .detail = json_member_bytes(answer, "key")};
    TRY(audit_add(l->db, &a));
    return db_commit(l->db);
}

json_t *screening_override_storage_key(enum screening_finding_code id)
{
    return json_sprintf("finding/%s", screening_finding_definition_of(id)->code);
}

const char *screening_override_last_reason(const json_t *answers, enum screening_finding_code id)
{
    DEFER(json_unref) json_t *key = screening_override_storage_key(id);
    return key == NULL ? ""
                       : json_member_str(json_object_get(answers, json_string_value(key)), "why");
}
