#include "app/court/case_system/case_dossier_access.h"

#include "app/court/file_list/case_file_list_update.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"

void case_dossier_fini(struct case_dossier *c)
{
    json_decref(c->rules);
    case_file_items_fini(&c->items);
    case_with_defendants_fini(&c->court_case);
}

enum gz_err case_dossier_find_suit(const struct court_staff_context *d, struct bytes reference,
                                   struct filing_row *out, struct buf *why)
{
    TRY(staff_find_accessible_filing(d, reference, out, why));
    return out->parent_filing_id == 0 ? GZ_OK
                                      : refuse(why, GZ_CONFLICT, "该申请属于另一案件：请打开原案");
}

enum gz_err case_dossier_find_suit_by_id(const struct court_staff_context *d, int64_t suit_id,
                                         struct filing_row *out, struct buf *why)
{
    DEFER(court_filer_fini) struct court_filer filer = {0};
    DEFER(buf_fini) struct buf                 name = {0};
    TRY(filing_row_get_by_id(d->db, suit_id, out));
    TRY(court_filer_load_by_id(d->court, d->db, out->filer_id, &filer));
    TRY(buf_add_all(&name, filer.name, "/", out->reference));
    return case_dossier_find_suit(d, buf_bytes(&name), out, why);
}

bool case_dossier_is_at_users_court(const struct court_staff_context *d,
                                    const struct filing_row          *suit)
{
    return bytes_eq(permission_requester_unit(&d->permit), bytes_str(suit->court));
}

enum gz_err case_dossier_update_file_list(const struct court_staff_context *d,
                                          const struct filing_row *suit, struct buf *why)
{
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(court_status_parse(buf_bytes(&suit->status), NULL, &status));
    if (status.case_number[0] == 0)
        return refuse_all(why, GZ_CONFLICT, "申请 ", suit->reference,
                          " 尚无案号：取得案号后才有卷宗");
    const enum gz_err e = case_file_list_update(d->court, d->db, suit->id);
    if (e != GZ_CORRUPT && e != GZ_MISMATCH) return e;
    return refuse_all(why, GZ_CONFLICT, status.case_number,
                      " 有文件无法读取，卷宗目录未能生成：请联系运维人员");
}

enum gz_err case_dossier_open(struct case_dossier *c, const struct court_staff_context *d,
                              int64_t suit_id)
{
    TRY(case_with_defendants_load(&c->court_case, d, suit_id));
    TRY(json_assign_or_fail_if_null(
        &c->rules,
        json_parse(court_rules_in_force_on(d->court->rules, c->court_case.decoded.today)->text)));
    return case_file_items_read(d->db, &c->court_case.filer, suit_id, &c->items);
}

const char *case_dossier_file_type_label(const struct case_dossier *c, const char *type_code)
{
    static const struct {
        const char *document_type, *label;
    } own[] = {{FILE_SLOT_EVIDENCE, "原告的证据"},
               {FILE_SLOT_RECEIPT, "收件回执"},
               {FILE_SLOT_CERTIFICATES, "存证证书"},
               {"party_paper", "被告的材料"}};
    for (size_t i = 0; i < COUNT_OF(own); i++)
        if (strcmp(own[i].document_type, type_code) == 0) return own[i].label;
    const char *label = json_member_str(json_object_get(c->rules, "labels"), type_code);
    return label[0] != 0 ? label : "其他材料";
}

const char *case_dossier_submitter_name(const struct case_dossier *c, int party_position)
{
    return party_position == 0 ? "法院"
                               : decoded_suit_party_name(&c->court_case.decoded, party_position);
}
