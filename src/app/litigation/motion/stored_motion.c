#include "app/litigation/motion/stored_motion.h"

#include <stdio.h>

#include "app/record/loan_text_encryption.h"
#include "base/wiped_buf.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"

enum { ABOUT_MAX = 96 };

void motion_fini(struct motion *m)
{
    motion_row_fini(&m->row);
    filing_fini(&m->filing);
    json_decref(m->drafted);
    json_decref(m->history);
    court_status_fini(&m->status);
    *m = (struct motion){0};
}

const json_t *motion_last_action(const struct motion *m)
{
    return json_array_get(m->history, json_array_size(m->history) - 1);
}

/* --- encrypting and decrypting a motion's text and history ------------------------------------ */

/* One of a motion's two encrypted parts: its text, or its history of actions. The associated data
 * binds the ciphertext to the part and the motion, so that none can be swapped for another. */
struct encrypted_motion_part {
    const struct litigation_context *l;
    int64_t                          matter_id;
    char                             associated_data[ABOUT_MAX];
    /* The hash of the plain text, set by encrypting or decrypting. */
    struct hash                      digest;
};

static struct encrypted_motion_part init_encryption_context_for_motion_part(
    const struct litigation_context *l, const struct suit *s, const struct motion *m,
    const char *name)
{
    struct encrypted_motion_part p = {.l = l, .matter_id = s->matter_id};
    (void)snprintf(p.associated_data, sizeof p.associated_data, MOTION_PART_ABOUT, name,
                   m->row.reference);
    return p;
}

static enum gz_err encrypt_motion_part(struct encrypted_motion_part *p, const json_t *value,
                                       struct buf *sealed)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(p->l->bank->gate);
    DEFER(wiped_buf_fini) struct buf       text = {0};
    TRY(json_add_text(value, &text));
    p->digest = hash_of(SUITE_GM, buf_bytes(&text));
    sealed->n = 0;
    return loan_text_encrypt(p->l->bank, p->l->db, p->matter_id, bytes_str(p->associated_data),
                             buf_bytes(&text), sealed);
}

static enum gz_err decrypt_motion_part(struct encrypted_motion_part *p, const struct buf *sealed,
                                       json_t **out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(p->l->bank->gate);
    DEFER(wiped_buf_fini) struct buf       text = {0};
    TRY(loan_text_decrypt(p->l->bank, p->l->db, p->matter_id, bytes_str(p->associated_data),
                          buf_bytes(sealed), &text));
    p->digest = hash_of(SUITE_GM, buf_bytes(&text));
    *out = json_parse(buf_bytes(&text));
    return *out == NULL ? GZ_CORRUPT : GZ_OK;
}

enum gz_err motion_encrypt_text(const struct litigation_context *l, const struct suit *s,
                                struct motion *m)
{
    struct encrypted_motion_part text = init_encryption_context_for_motion_part(l, s, m, "text");
    TRY(encrypt_motion_part(&text, m->drafted, &m->row.sealed));
    m->row.content = text.digest;
    return GZ_OK;
}

enum gz_err motion_encrypt_history(const struct litigation_context *l, const struct suit *s,
                                   struct motion *m)
{
    struct encrypted_motion_part story = init_encryption_context_for_motion_part(l, s, m, "story");
    return encrypt_motion_part(&story, m->history, &m->row.story);
}

/* --- reading motions from the database -------------------------------------------------------- */

static enum gz_err read_motion_filing(struct db *db, struct motion *m)
{
    const enum gz_err e = filing_get(db, bytes_str(m->row.reference), &m->filing);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    court_status_fini(&m->status);
    TRY(court_status_parse(buf_bytes(&m->filing.status), NULL, &m->status));
    m->state = motion_derive_current_state(m->row.state, m->filing.context.state,
                                           bytes_str(m->status.state_name));
    m->submitted_on = m->status.received_on;
    if (m->state != MOTION_COUNTER) return GZ_OK;
    return date_decode(json_member_bytes(motion_last_action(m), "on"), &m->submitted_on);
}

enum gz_err motion_read(const struct litigation_context *l, const struct suit *s,
                        struct bytes reference, struct motion *out)
{
    TRY(motion_row_get(l->db, reference, &out->row));
    if (out->row.suit_id != s->id) return GZ_MISSING;
    struct encrypted_motion_part text = init_encryption_context_for_motion_part(l, s, out, "text");
    struct encrypted_motion_part story =
        init_encryption_context_for_motion_part(l, s, out, "story");
    TRY(decrypt_motion_part(&text, &out->row.sealed, &out->drafted));
    TRY(decrypt_motion_part(&story, &out->row.story, &out->history));
    if (!hash_eq(text.digest, out->row.content)) return GZ_CORRUPT;
    if (!motion_kind_from_code(bytes_str(out->row.kind), &out->kind)) return GZ_CORRUPT;
    out->text = json_object_get(out->drafted, "text");
    return read_motion_filing(l->db, out);
}

enum gz_err motions_of_suit(const struct litigation_context *l, const struct suit *s,
                            motion_visitor visit, void *ctx)
{
    DEFER(buf_fini) struct buf list = {0};
    const struct motion_head  *heads;
    TRY(motion_heads_of_suit(l->db, s->id, &list));
    for (size_t i = 0, n = motion_summaries_as_array(&list, &heads); i < n; i++) {
        DEFER(motion_fini) struct motion m = {0};
        TRY(motion_read(l, s, bytes_str(heads[i].reference), &m));
        TRY(visit(ctx, &m));
    }
    return GZ_OK;
}

static enum gz_err collect_filed_responses(void *list, const struct motion *m)
{
    json_t *responses = json_path_get(m->text, "line/responses");
    if (responses == NULL || !motion_state_is_at_court(m->state)) return GZ_OK;
    return json_array_extend(list, responses) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err motion_list_filed_responses(const struct litigation_context *l, const struct suit *s,
                                        json_t **out)
{
    DEFER(json_unref) json_t *list = json_array();
    TRY(motions_of_suit(l, s, collect_filed_responses, list));
    *out = json_incref(list);
    return GZ_OK;
}
