#include "api/litigation/progress/hearing_view.h"

#include "api/ui_action_button.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "host/json_member.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

bool hearing_is_moved(const struct hearing *h)
{
    return h->attendee.person[0] != 0 &&
           date_to_days(h->attendee.chosen_for) != date_to_days(h->slot.on);
}

json_t *hearing_json(const struct hearing_list *all, const struct hearing *h)
{
    DEFER(buf_fini) struct buf clash = {0};
    const struct hearing      *other = hearing_list_find_clash(all, h, &h->attendee);
    if (other != NULL && hearing_describe_clash(h, other, &clash) != GZ_OK) return NULL;
    json_t *shown =
        JSON_OBJECT_OF(PUT("loan", h->loan), PUT("suit", h->suit), PUT("on", h->slot.on),
                       PUT("borrower", h->borrower), PUT("is_entered", h->is_manually_entered));
    json_member_set(shown, "hour", bytes_str(h->hour));
    json_member_set(shown, "court", bytes_str(h->court));
    json_member_set(shown, "room", bytes_str(h->room));
    json_member_set(shown, "judge", bytes_str(h->judge));
    json_member_set(shown, "case_number", bytes_str(h->case_number));
    json_member_set(shown, "goer", bytes_str(h->attendee.person));
    json_member_set(shown, "clash", buf_bytes(&clash));
    if (hearing_is_moved(h)) json_object_set_new(shown, "is_moved", json_true());
    return shown;
}

static enum gz_err describe_attendee_schedule_clash(const struct hearing_list *all,
                                                    const struct hearing      *h,
                                                    const struct hearing_goer *attendee,
                                                    struct buf                *out)
{
    const struct hearing *other = hearing_list_find_clash(all, h, attendee);
    if (other == NULL) return GZ_OK;
    TRY(buf_add_str(out, attendee->person));
    TRY(hearing_describe_clash(h, other, out));
    return buf_add_str(out, "。");
}

json_t *hearing_assign_attendee_action(const struct hearing_list *all, const struct hearing *h,
                                       const struct buf *attendee_choices)
{
    DEFER(buf_fini) struct buf    busy = {0};
    const struct attendee_choice *list = (const void *)attendee_choices->p;
    const bool                    has_attendee = h->attendee.person[0] != 0;
    DEFER(json_unref) json_t     *labels = json_array();
    for (size_t i = 0; i < attendee_choices->n / sizeof *list; i++) {
        json_array_append_new(labels, json_string(list[i].label));
        (void)(describe_attendee_schedule_clash(all, h, &list[i].attendee, &busy) == GZ_OK);
    }
    if (has_attendee) json_array_append_new(labels, json_string(ATTENDEE_NOBODY));
    const char *hint = busy.n > 0 && buf_add_byte(&busy, 0) == GZ_OK ? (const char *)busy.p : NULL;
    return ui_action_button_json(&(struct ui_action_button){
        .key = "attend",
        .extra_body_fields = json_pack("{s:s}", "suit", h->suit),
        .name = has_attendee ? "更换出庭人员" : "指定出庭人员",
        .is_primary = !has_attendee || hearing_list_find_clash(all, h, &h->attendee) != NULL,
        .fields = FORM_FIELDS({"who", "出庭人员", TYPED_CHOICE, .options = labels, .hint = hint})});
}

/* LAW 民事诉讼法#62: whoever appears for a party must submit that party's power of attorney. */
json_t *hearing_checklist_json(const struct hearing *h, const json_t *suit)
{
    DEFER(json_unref) json_t  *evidence = suit_evidence_list_items(suit);
    const size_t               items = json_array_size(evidence);
    const bool                 lacks_power = suit != NULL && h->attendee.person[0] != 0 &&
                                             !is_plaintiff_agent_in_suit(suit, h->attendee.person);
    DEFER(buf_fini) struct buf text = {0};
    (void)buf_add_str(&text, "传票、身份证、授权委托书和在职证明（律师：执业证和所函）、证据原件");
    if (items > 0) (void)buf_addf(&text, "（起诉时 %zu 项，见“证据”）", items);
    if (lacks_power)
        (void)buf_add_all(&text, "。已提交法院的授权委托书未列明", h->attendee.person,
                          "：请另行出具，盖章后携带");
    return json_stringn((const char *)text.p, text.n);
}
