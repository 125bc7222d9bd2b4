#include "app/court/party/served_papers.h"

#include "app/court/court_files.h"
#include "base/text.h"
#include "host/json_member.h"

const struct docket_entry *served_decision(const struct party_case     *c,
                                           const struct case_defendant *d)
{
    const struct case_course *course = &c->open.course;
    if (d->standing.has_decision)
        return d->standing.judgment != NULL ? d->standing.judgment : course->decision;
    const bool has_first = case_course_since(course, DOCKET_BIT(DECISION_SERVED), d->place) != NULL;
    return has_first ? course->decision : NULL;
}

/* An application for preservation must not warn him, and the other slots hold the identity papers
 * of the plaintiff's staff. */
static bool is_served_slot(const json_t *document)
{
    static const char *const slots[] = {"complaint",   "element_table", "interest_table",
                                        "calculation", "evidence_list", "amendment_request"};
    for (size_t i = 0; i < COUNT_OF(slots); i++)
        if (json_member_is(document, "slot", slots[i])) return true;
    return false;
}

json_t *served_documents(const struct party_case *c, const struct case_defendant *d)
{
    const uint64_t for_all = DOCKET_BIT(HEARING) | DOCKET_BIT(PROOF_DUE) | DOCKET_BIT(WITHDRAWN) |
                             DOCKET_BIT(DEEMED_WITHDRAWN);
    const struct docket_entry *decision = served_decision(c, d);
    json_t                    *list = json_array(), *document;
    size_t                     i;
    json_array_foreach(json_object_get(c->open.line, "documents"), i, document)
        if (is_served_slot(document)) (void)json_array_append(list, document);
    DOCKET_EACH(e, &c->open.course.docket) {
        const bool is_his =
            e->party == d->place
                ? docket_is(e, for_all | DOCKET_BIT(JURISDICTION_RULED) | DOCKET_BIT(DROPPED))
                : e->party == 0 && docket_is(e, for_all);
        if (is_his || (decision != NULL && (e == decision || e == c->open.course.decision)))
            (void)json_array_extend(list,
                                    json_object_get(docket_stored(c->open.status, e), "files"));
    }
    return list;
}

/* The person behind a defendant: himself, or the head of a firm. */
static const char *person_of_defendant(const struct case_defendant *d)
{
    const char *head =
        json_member_str(json_object_get(d->participant, "elements"), "representative");
    return head[0] != 0 ? head : d->name;
}

static bool item_mentions(const json_t *item, const char *name)
{
    return strstr(json_member_str(item, "name"), name) != NULL ||
           strstr(json_member_str(item, "proves"), name) != NULL;
}

/* A filing does not say whose an item is, so this goes by the words of the evidence list. */
bool served_evidence_is_private(const struct party_case *c, const struct case_defendant *d,
                                const json_t *item)
{
    static const char *const personal[] = {"身份", "护照", "通行证", "居住证", "户口", "信用报告"};
    const char *own = person_of_defendant(d);
    bool        is_personal = false;
    for (size_t i = 0; i < COUNT_OF(personal); i++)
        is_personal |= strstr(json_member_str(item, "name"), personal[i]) != NULL;
    if (!is_personal) return false;
    for (size_t i = 0; i < c->defendants_n; i++) {
        const char *other = person_of_defendant(&c->defendants[i]);
        if (strstr(own, other) == NULL && item_mentions(item, other)) return true;
    }
    return !item_mentions(item, own) && !item_mentions(item, d->name);
}

enum gz_err served_file_read(const struct party_case *c, struct bytes sm3, struct buf *out)
{
    struct hash   digest;
    struct upload file;
    if (text_from_hex(sm3, digest.b, sizeof digest.b) != GZ_OK) return GZ_MISSING;
    TRY(upload_of_filing(c->desk.db, c->suit.id, &digest, &file));
    return court_file_read(c->desk.court, &c->filer, &file, file.size, out);
}
