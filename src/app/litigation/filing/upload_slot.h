/* The five upload slots that courts' websites and 人民法院在线服务 have for a civil suit, and the
 * slot of each generated document. */
#pragma once
#include <stddef.h>

enum upload_slot {
    UPLOAD_COMPLAINT,
    UPLOAD_IDENTITY,
    UPLOAD_POWER_OF_ATTORNEY,
    UPLOAD_EVIDENCE,
    UPLOAD_SERVICE_ADDRESS,
    UPLOAD_SLOTS_N
};
struct upload_slot_document {
    const char      *file; /* the stem of its file name (render_suit_documents.h) */
    enum upload_slot slot;
    const char      *title;
};
enum { UPLOAD_DOCUMENTS_N = 9 };
extern const struct upload_slot_document upload_slot_documents[UPLOAD_DOCUMENTS_N];

/* Returns the row of a generated document, such as "authority-2.pdf". */
const struct upload_slot_document *upload_slot_find_document(const char *file_name);
