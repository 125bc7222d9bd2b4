#include "litigation/personal_document_owner.h"

#include "litigation/namesake_party_labels.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/suit_field_schema.h"

static bool name_contains(struct bytes name, const char *word)
{
    for (size_t at = 0; at < name.n; at++)
        if (bytes_starts(bytes_slice(name, at, name.n), bytes_str(word))) return true;
    return false;
}

bool file_name_suggests_personal_document(struct bytes name)
{
    static const char *const keywords[] = {"身份", "护照",     "通行证",   "居住证",
                                           "户口", "信用报告", "征信报告", "授权书"};
    for (size_t i = 0; i < COUNT_OF(keywords); i++)
        if (name_contains(name, keywords[i])) return true;
    return false;
}

/* Whether the record is a personal document that other parties must not download. This includes a
 * company's letter of authorisation, which shows the signer's identity number. It excludes business
 * licences, which are public although they are uploaded under the same title as identity cards. */
static bool is_personal_document(const struct personal_document_attributes *record)
{
    const struct bytes kinds =
        BYTES_LIT("identity.check credit.personal_inquiry consent.grant consent.withdrawal");
    return (record->kind.n > 0 && spaced_list_contains_word(kinds, record->kind)) ||
           file_name_suggests_personal_document(record->image_kind) ||
           file_name_suggests_personal_document(record->listed_as) ||
           (file_name_suggests_personal_document(record->title) &&
            !name_contains(record->listed_as, "营业执照"));
}

enum personal_document_owner personal_document_owner_of(
    const struct personal_document_attributes *record,
    const struct document_viewer_identity     *viewer)
{
    if (!is_personal_document(record)) return PERSONAL_NOT_PERSONAL;
    if (record->subject_number.n > 0 && viewer->id_number.n > 0)
        return id_numbers_match(record->subject_number, viewer->id_number) ? PERSONAL_OF_VIEWER
                                                                           : PERSONAL_OF_OTHER;
    if (record->subject_name.n == 0) return PERSONAL_OWNER_UNKNOWN;
    const struct bytes name = party_label_strip_namesake_suffix(record->subject_name);
    if (party_label_matches(record->subject_name, name, viewer->id_number))
        return PERSONAL_OF_VIEWER;
    for (size_t i = 0; i < COUNT_OF(viewer->names); i++)
        if (bytes_eq(record->subject_name, viewer->names[i])) return PERSONAL_OF_VIEWER;
    return PERSONAL_OF_OTHER;
}
