#include "app/litigation/filing/upload_slot.h"

#include <assert.h>
#include <string.h>

const struct upload_slot_document upload_slot_documents[UPLOAD_DOCUMENTS_N] = {
    {"complaint", UPLOAD_COMPLAINT, "起诉状"},
    {"elements", UPLOAD_EVIDENCE, "要素表"},
    {"evidence-list", UPLOAD_EVIDENCE, "证据清单"},
    {"interest", UPLOAD_EVIDENCE, "利息计算表"},
    {"head", UPLOAD_IDENTITY, "负责人身份证明书"},
    {"authority", UPLOAD_POWER_OF_ATTORNEY, "授权委托书"},
    {"service-address", UPLOAD_SERVICE_ADDRESS, "送达地址确认书"},
    {"preservation", UPLOAD_EVIDENCE, "财产保全申请书"},
    {"supplement", UPLOAD_EVIDENCE, "补正说明"},
};

const struct upload_slot_document *upload_slot_find_document(const char *file_name)
{
    for (size_t i = 0; i < UPLOAD_DOCUMENTS_N; i++) {
        const struct upload_slot_document *d = &upload_slot_documents[i];
        const size_t                       n = strlen(d->file);
        if (strncmp(file_name, d->file, n) == 0 && strchr(".-", file_name[n]) != NULL) return d;
    }
    assert(!"each paper has its slot");
    return NULL;
}
