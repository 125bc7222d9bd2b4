#include "app/litigation/filing/filing_encryption.h"

#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"

enum gz_err filing_encrypt(const struct bank *bank, struct db *db, struct filing *f,
                           struct filing_package *p)
{
    DEFER(buf_fini) struct buf line = {0};
    TRY(filing_serialise(p->filing, &line));
    return filing_encrypt_serialised(bank, db, f, buf_bytes(&line), p);
}

enum gz_err filing_encrypt_serialised(const struct bank *bank, struct db *db, struct filing *f,
                                      struct bytes json_text, struct filing_package *p)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    TRY(filing_encrypt_data(bank, db, f, json_text));
    for (size_t i = 0; i < p->files_n; i++) {
        struct filing_file *file = &p->files[i];
        struct buf          sealed = {0};
        if (file->evidence_number[0] != 0) continue;
        const enum gz_err e =
            filing_attachment_encrypt(bank, db, (struct filing_attachment){f, file->sm3},
                                      buf_bytes(&file->encrypted_content), &sealed);
        buf_fini(&file->encrypted_content);
        file->encrypted_content = sealed;
        TRY(e);
    }
    return GZ_OK;
}

enum gz_err filing_replace_files(struct db *db, const struct filing *f, struct filing_package *p)
{
    TRY(filing_file_remove_all(db, f->id));
    for (size_t i = 0; i < p->files_n; i++) {
        p->files[i].filing_id = f->id;
        TRY(filing_file_add(db, &p->files[i]));
    }
    return GZ_OK;
}

enum gz_err filing_file_decrypt(const struct bank *bank, struct db *db, const struct filing *f,
                                const struct filing_file *file, struct buf *content)
{
    return filing_attachment_decrypt(bank, db, (struct filing_attachment){f, file->sm3},
                                     buf_bytes(&file->encrypted_content), content);
}

enum gz_err court_issued_document_encrypt(const struct bank *bank, struct db *db,
                                          const struct filing *f, struct bytes content,
                                          struct court_document *p)
{
    p->filing_id = f->id;
    p->sm3 = hash_of(SUITE_GM, content);
    return filing_attachment_encrypt(bank, db, (struct filing_attachment){f, p->sm3}, content,
                                     &p->encrypted_content);
}

enum gz_err read_defendant_submitted_text(const struct bank *bank, struct db *db,
                                          const struct filing *f, const json_t *files, json_t **out)
{
    for (size_t i = 0; i < json_array_size(files) && *out == NULL; i++) {
        DEFER(court_document_fini) struct court_document paper = {0};
        DEFER(wiped_buf_fini) struct buf                 text = {0};
        const json_t                                    *file = json_array_get(files, i);
        struct hash                                      digest;
        if (!json_member_is(file, "slot", PARTY_CONTENT_SLOT) ||
            text_from_hex(json_member_bytes(file, "sm3"), digest.b, HASH_SIZE) != GZ_OK)
            continue;
        DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
        const enum gz_err                      e = court_document_get(db, f->id, digest, &paper);
        if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
        TRY(court_issued_document_decrypt(bank, db, f, &paper, &text));
        *out = json_parse(buf_bytes(&text));
    }
    return GZ_OK;
}

enum gz_err court_issued_document_decrypt(const struct bank *bank, struct db *db,
                                          const struct filing *f, const struct court_document *p,
                                          struct buf *content)
{
    return filing_attachment_decrypt(bank, db, (struct filing_attachment){f, p->sm3},
                                     buf_bytes(&p->encrypted_content), content);
}
