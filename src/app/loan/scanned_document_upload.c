#include "app/loan/scanned_document_upload.h"

#include <string.h>

#include "app/record/loan_text_encryption.h"
#include "base/heap_cleanup.h"
#include "base/wiped_buf.h"
#include "core/crypto/hash.h"
#include "document/recognition/image_header.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

#define ABOUT      BYTES_LIT("scan")
#define FILE_ABOUT BYTES_LIT("scan.file")
bool scan_has_known_image_format(struct bytes file)
{
    static const struct {
        size_t      at;
        const char *text;
    } pictures[] = {{0, "\xff\xd8\xff"}, {1, "PNG\r\n"}, {0, "GIF8"},
                    {8, "WEBPVP8"},      {4, "ftyphei"}, {4, "ftypmif1"}};
    struct image_header h;
    bool                is_picture = image_header_read(file, &h) != GZ_MALFORMED;
    for (size_t i = 0; i < COUNT_OF(pictures); i++) {
        const struct bytes text = bytes_str(pictures[i].text);
        is_picture |= file.n >= pictures[i].at + text.n &&
                      memcmp(file.p + pictures[i].at, text.p, text.n) == 0;
    }
    return is_picture;
}

enum gz_err scan_encrypt_metadata(const struct bank *bank, struct db *db, const json_t *metadata,
                                  struct scanned_document_row *p)
{
    DEFER(free_secret_text) char *text = json_dumps(metadata, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    p->encrypted_data.n = 0;
    return loan_text_encrypt(bank, db, p->matter_id, ABOUT, bytes_str(text), &p->encrypted_data);
}

enum gz_err scan_store_and_queue_for_ocr(const struct bank *bank, struct db *db,
                                         const struct scan_submission *o, struct bytes file,
                                         struct time now)
{
    DEFER(scanned_document_row_fini) struct scanned_document_row p = {
        .matter_id = o->matter_id, .state = SCANNED_WAITING, .changed_ms = time_to_ms(now)};
    DEFER(buf_fini) struct buf sealed = {0};
    const struct hash          h = hash_of(SUITE_GM, file);
    DEFER(json_unref) json_t  *about = JSON_OBJECT_OF(
        PUT("contract_no", o->contract_no), PUT("source", o->source), PUT("name", o->name),
        PUT("sm3", h), PUT("at", now), PUT("as", ""), PUT("why", ""), PUT("record", ""),
        PUT("by_borrower", o->is_found_by_borrower));
    if (about == NULL) return GZ_MEMORY;
    if (o->ocr_result != NULL && json_object_set(about, "brought", o->ocr_result) != 0)
        return GZ_MEMORY;
    TRY(scan_encrypt_metadata(bank, db, about, &p));
    TRY(loan_text_encrypt(bank, db, o->matter_id, FILE_ABOUT, file, &sealed));
    return scanned_document_add(db, &p, buf_bytes(&sealed));
}

enum gz_err scan_decrypt_metadata(const struct bank *bank, struct db *db,
                                  const struct scanned_document_row *p, json_t **metadata)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(loan_text_decrypt(bank, db, p->matter_id, ABOUT, buf_bytes(&p->encrypted_data), &text));
    *metadata = json_parse(buf_bytes(&text));
    return *metadata == NULL ? GZ_CORRUPT : GZ_OK;
}

enum gz_err scan_decrypt_file(const struct bank *bank, struct db *db,
                              const struct scanned_document_row *p, struct buf *file)
{
    DEFER(buf_fini) struct buf sealed = {0};
    TRY(scanned_document_read_file(db, p->id, &sealed));
    return loan_text_decrypt(bank, db, p->matter_id, FILE_ABOUT, buf_bytes(&sealed), file);
}
