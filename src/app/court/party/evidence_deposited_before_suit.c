#include "app/court/party/evidence_deposited_before_suit.h"

#include "app/kept_holder.h"
#include "app/people/sm2_encrypted_file.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "store/court/evidence_files_for_defendants.h"

void deposited_exhibit_fini(struct deposited_exhibit *k)
{
    json_decref(k->fields);
    verified_certificate_fini(&k->certificate);
    evidence_verifier_fini(&k->verifier);
    court_filer_fini(&k->filer);
}

static enum gz_err verify_deposited_file(const struct court_staff_context          *d,
                                         const struct evidence_file_for_defendants *row,
                                         struct deposited_exhibit                  *k)
{
    struct upload certificate;
    k->suit_id = row->filed_id;
    TRY(upload_get_by_id(d->db, row->file_id, &k->file));
    TRY(upload_get_by_id(d->db, row->certificate_id, &certificate));
    TRY(court_filer_load_by_id(d->court, d->db, k->file.filer_id, &k->filer));
    TRY(evidence_verifier_init(d->court, &k->verifier));
    TRY(evidence_verifier_check_file(&k->verifier, &k->filer, &k->file, &certificate,
                                     &k->certificate));
    k->fields = json_object();
    for (size_t i = 0; i < k->certificate.report.disclosures_n; i++) {
        const struct disclosure *x = &k->certificate.report.disclosures[i];
        json_t *value = json_loadb((const char *)x->value.p, x->value.n, JSON_DECODE_ANY, NULL);
        if (json_object_setn_new(k->fields, (const char *)x->name.p, x->name.n, value) != 0)
            return GZ_MEMORY;
    }
    return GZ_OK;
}

static enum gz_err find_finished_upload(struct db *db, int64_t filer_id, const char *hex,
                                        int64_t *id)
{
    struct hash   sm3;
    struct upload upload;
    if (text_from_hex(bytes_str(hex), sm3.b, HASH_SIZE) != GZ_OK) return GZ_MISSING;
    TRY(upload_get(db, filer_id, &sm3, &upload));
    *id = upload.id;
    return upload_is_complete(&upload) ? GZ_OK : GZ_MISSING;
}

static enum gz_err find_suit_and_uploads_of_deposited_file(struct db *db, int64_t filer_id,
                                                           const json_t *body,
                                                           struct evidence_file_for_defendants *out)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    TRY(filing_row_get_by_reference(db, filer_id, bytes_str(json_member_str(body, "about")),
                                    &suit));
    if (suit.parent_filing_id != 0) return GZ_MISSING;
    out->filed_id = suit.id;
    TRY(find_finished_upload(db, filer_id, json_member_str(body, "sm3"), &out->file_id));
    return find_finished_upload(db, filer_id, json_member_str(body, "certificate"),
                                &out->certificate_id);
}

enum gz_err deposited_exhibit_receive(const struct court_staff_context *d,
                                      const struct court_filer *filer, const json_t *body,
                                      struct buf *why)
{
    DEFER(deposited_exhibit_fini) struct deposited_exhibit k = {0};
    struct evidence_file_for_defendants                    row = {0};
    const enum gz_err e = find_suit_and_uploads_of_deposited_file(d->db, filer->id, body, &row);
    if (e == GZ_MISSING)
        return refuse(why, GZ_MALFORMED,
                      "about 须是本机构起诉的编号，sm3 与 certificate 须是已上传文件的 SM3");
    TRY(e);
    TRY(verify_deposited_file(d, &row, &k));
    const enum evidence_verification_result result = k.certificate.result;
    if (result == GATE_PENDING) return GZ_BUSY;
    /* A certificate whose key was revoked is accepted. The defendant must not lose his deposited
     * evidence because the bank's key was later compromised. */
    if ((!evidence_result_proves_unaltered(result) && result != GATE_KEY_REVOKED) ||
        !bytes_eq(k.certificate.report.entry.kind, BYTES_LIT(KEPT_KIND)) ||
        json_member_is(k.fields, "holder.id_number", ""))
        return refuse(why, GZ_MALFORMED,
                      "certificate 须是该文件的有效证书，类别为 party.sealed，并披露留存人");
    DB_BEGIN(d->db);
    TRY(upload_link_to_filing(d->db, row.file_id, row.filed_id));
    TRY(upload_link_to_filing(d->db, row.certificate_id, row.filed_id));
    TRY(evidence_file_for_defendants_add(d->db, &row));
    return db_commit(d->db);
}

enum gz_err deposited_exhibit_load_and_verify(const struct court_staff_context *d, int64_t id,
                                              struct deposited_exhibit *out)
{
    struct evidence_file_for_defendants row;
    TRY(evidence_file_for_defendants_get(d->db, id, &row));
    return verify_deposited_file(d, &row, out);
}

enum gz_err deposited_exhibit_find(const struct case_with_defendants *c,
                                   const struct case_defendant *d, int64_t id,
                                   struct deposited_exhibit *out)
{
    TRY(deposited_exhibit_load_and_verify(&c->desk, id, out));
    const bool is_holder = json_member_is(out->fields, "holder.id_number", d->id_number) ||
                           json_member_is(out->fields, "holder.credit_code", d->id_number);
    return out->suit_id == c->suit.id && d->id_number[0] != 0 && is_holder ? GZ_OK : GZ_MISSING;
}

enum gz_err deposited_exhibit_decrypt(const struct court *c, const struct deposited_exhibit *k,
                                      struct buf *out, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf sealed = {0}, plain = {0};
    const struct evidence_owner_hash tag =
        evidence_owner_hash_of(json_member_bytes(k->fields, "holder.id_number"),
                               json_member_bytes(k->fields, "holder.credit_code"));
    TRY(court_file_read(c, &k->filer, &k->file, DEPOSIT_SEALED_MAX, &sealed));
    const enum gz_err e =
        c->seal_secret == NULL
            ? GZ_DENIED
            : sm2_file_decrypt(buf_bytes(&sealed), c->seal_secret, c->seal_key.id, &plain);
    if (e == GZ_MEMORY) return e;
    if (e != GZ_OK || !bytes_starts(buf_bytes(&plain), bytes_str(tag.text)))
        return refuse(why, GZ_CONFLICT,
                      "法院打不开这份留存的证据：请改交您手里的原件，并把这个情况告诉法院");
    return buf_add(out, bytes_slice(buf_bytes(&plain), strlen(tag.text), plain.n));
}

enum gz_err deposited_exhibits_list(const struct case_with_defendants *c,
                                    const struct case_defendant *d, json_t *list)
{
    int64_t id = 0;
    for (enum gz_err e;
         (e = evidence_file_for_defendants_next_id(c->desk.db, c->suit.id, &id)) != GZ_MISSING;) {
        DEFER(deposited_exhibit_fini) struct deposited_exhibit k = {0};
        TRY(e);
        e = deposited_exhibit_find(c, d, id, &k);
        if (e == GZ_MISSING) continue;
        TRY(e);
        json_t *row = json_pack(
            "{s:I, s:s, s:s, s:o}", "id", (json_int_t)id, "number",
            json_member_str(k.fields, "number"), "title", json_member_str(k.fields, "title"), "on",
            json_of_date(date_in_beijing(k.certificate.report.entry.recorded_at)));
        TRY(json_append(list, row));
    }
    return GZ_OK;
}
