#include "robot/recorder_form_steps.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define ELEMENT "一项"

enum { LIST_SIZE = 256 };

/* Returns the flow variable (a map) that a form field's value comes from, as a new reference, or
 * NULL. For example, the value "${filing.amount}" in the field "amount" gives "${filing}". */
static json_t *source_variable_of_field(const char *name, const json_t *value)
{
    const char  *text = json_string_value(value), *dot = text == NULL ? NULL : strrchr(text, '.');
    const size_t n = strlen(name);
    if (dot == NULL || strncmp(dot + 1, name, n) != 0 || strcmp(dot + 1 + n, "}") != 0) return NULL;
    return json_sprintf("%.*s}", (int)(dot - text), text);
}

/* For each form field that the step fills in, lists the robot script's map variables that contain
 * the typed value. Returns a new object {field name: [variable, …]}. */
static json_t *source_variables_of_fields(const json_t *step)
{
    const json_t *others = json_object_get(step, "@from");
    json_t       *all = json_object(), *value;
    const char   *name;
    json_object_foreach(json_object_get(step, "填写"), name, value) {
        json_t *forms = json_array();
        json_array_append_new(forms, source_variable_of_field(name, value));
        JSON_EACH(other, json_object_get(others, name))
            json_array_append_new(forms, source_variable_of_field(name, other));
        json_object_set_new(all, name, forms);
    }
    return all;
}

/* Returns the map variable of the robot script that contains the most of the values typed into a
 * form. Returns NULL if no variable contains at least two. */
static const json_t *most_common_source_variable(json_t *sources_by_field)
{
    json_t       *forms, *others;
    const json_t *best = NULL;
    const char   *name, *other;
    size_t        most = 1;
    json_object_foreach(sources_by_field, name, forms) {
        JSON_EACH(form, forms) {
            size_t n = 0;
            json_object_foreach(sources_by_field, other, others)
                n += json_array_contains(others, form) ? 1 : 0;
            if (n <= most) continue;
            most = n;
            best = form;
        }
    }
    return best;
}

/* Converts a recorded step that fills in fields into steps of a robot script. Fields whose values
 * come from the same map variable are grouped into one 填表 (fill form) step. The remaining fields
 * go into one 填写 (fill fields) step. */
static void add_form_filling_steps(json_t *steps, const json_t *step)
{
    DEFER(json_unref) json_t *all = source_variables_of_fields(step);
    DEFER(json_unref) json_t *rest = json_copy(json_object_get(step, "填写"));
    const json_t             *common;
    while ((common = most_common_source_variable(all)) != NULL) {
        DEFER(json_unref) json_t *form = json_incref((json_t *)(uintptr_t)common);
        json_t                   *forms;
        const char               *name;
        void                     *next;
        json_array_append_new(steps, json_pack("{s:O}", "填表", form));
        json_object_foreach_safe(all, next, name, forms)
        {
            if (!json_array_contains(forms, form)) continue;
            json_object_del(rest, name);
            json_object_del(all, name);
        }
    }
    if (json_object_size(rest) > 0) json_array_append_new(steps, json_pack("{s:O}", "填写", rest));
}

static json_t *step_without_annotations(const json_t *step)
{
    json_t     *bare = json_object(), *value;
    const char *name;
    json_object_foreach((json_t *)(uintptr_t)step, name, value) {
        if (*name != '@') json_object_set(bare, name, value);
    }
    return bare;
}

/* --- Turning repeated form entries into loops ------------------------------------------------- */

/* A reference to one item of a list in the flow's parameters, such as the first defendant in
 * ${申请.被告.0.姓名}. */
struct list_element_ref {
    char list_path[LIST_SIZE]; /* The list's dotted path, such as 申请.被告 (filing.defendants). */
    uint64_t index;
};

static bool parse_list_element_variable(const char *text, struct list_element_ref *out)
{
    for (const char *from = strstr(text, "${"); from != NULL; from = strstr(from + 2, "${")) {
        const char *end = from + strcspn(from, "}");
        for (const char *dot = from; dot < end; dot++) {
            const struct bytes place = {(const uint8_t *)dot + 1, strcspn(dot + 1, ".}")};
            if (*dot != '.' || text_to_u64(place, UINT32_MAX, &out->index) != GZ_OK) continue;
            (void)snprintf(out->list_path, sizeof out->list_path, "%.*s", (int)(dot - from - 2),
                           from + 2);
            return true;
        }
    }
    return false;
}

/* Returns true if the recorded step fills a form from one item of a list variable. *out identifies
 * that item. */
static bool step_fills_form_from_list_item(const json_t *step, struct list_element_ref *out)
{
    const json_t *form = json_object_get(step, "填表"), *fields = json_object_get(step, "填写");
    char         *text = json_dumps(form == NULL ? fields : form, JSON_ENCODE_ANY | JSON_COMPACT);
    const bool    does = text != NULL && parse_list_element_variable(text, out);
    free(text);
    return does;
}

/* The range of recorded steps that enter a list's items (such as defendants) into a form, and that
 * will become a loop. */
struct list_item_entry_steps {
    size_t first, last;
    /* The start and length of the shortest run of recorded steps between entering one list item and
     * the next. gap_length is SIZE_MAX if only one item was entered. */
    size_t gap_start, gap_length;
};

static struct list_item_entry_steps find_loop_step_range(const json_t *steps, size_t first,
                                                         struct list_element_ref element)
{
    struct list_item_entry_steps t = {.first = first, .last = first, .gap_length = SIZE_MAX};
    for (size_t i = first + 1; i < json_array_size(steps); i++) {
        const json_t           *step = json_array_get(steps, i);
        struct list_element_ref next;
        if (step_fills_form_from_list_item(step, &next)) {
            if (strcmp(next.list_path, element.list_path) != 0) break;
            if (next.index != element.index && i - t.last - 1 < t.gap_length) {
                t.gap_start = t.last + 1;
                t.gap_length = i - t.gap_start;
            }
            t.last = i;
            element.index = next.index;
        } else if (json_object_get(step, "点击") == NULL && json_object_get(step, "填写") == NULL &&
                   json_object_get(step, "上传") == NULL &&
                   json_object_get(step, "检查报错") == NULL)
            break;
    }
    return t;
}

/* Returns true if the step clicks on a label that contains one of the keywords. */
static bool step_clicks_label_with_keyword(const json_t *step, const char *const *keywords)
{
    const char *name = json_string_value(json_object_get(step, "点击"));
    for (; name != NULL && *keywords != NULL; keywords++)
        if (strstr(name, *keywords) != NULL) return true;
    return false;
}

/* Counts the steps, such as a click on "save", that the person repeated after entering each item of
 * a list into a form. If only one item was entered, only a save click and its error check are
 * counted. */
static size_t count_steps_repeated_after_item(const json_t                       *steps,
                                              const struct list_item_entry_steps *t)
{
    static const char *const saves[] = {"保存", "添加", "新增", "增加",
                                        "加入", "确定", "确认", NULL};
    size_t                   n = 0;
    if (t->gap_length == SIZE_MAX &&
        !step_clicks_label_with_keyword(json_array_get(steps, t->last + 1), saves))
        return 0;
    if (t->gap_length == SIZE_MAX)
        return json_object_get(json_array_get(steps, t->last + 2), "检查报错") == NULL ? 1 : 2;
    while (n < t->gap_length && json_equal(json_array_get(steps, t->gap_start + n),
                                           json_array_get(steps, t->last + 1 + n)))
        n++;
    return n;
}

static void move_trailing_steps(json_t *from, size_t first_index, json_t *to)
{
    for (; first_index < json_array_size(from); json_array_remove(from, first_index))
        json_array_append(to, json_array_get(from, first_index));
}

/* Adds to a loop's `body` the steps that open a form for the next list item, such as a click on
 * "add". If they also ran before the first item, they are removed from steps_before_loop. Otherwise
 * the first item did not need them, so the clicks are marked optional. */
static void add_steps_that_open_form_for_next_item(const json_t                       *steps,
                                                   const struct list_item_entry_steps *t,
                                                   size_t  trailing_step_count,
                                                   json_t *steps_before_loop, json_t *body)
{
    static const char *const adds[] = {"添加", "新增", "增加", NULL};
    const size_t             have = json_array_size(steps_before_loop);

    const size_t n =
        t->gap_length == SIZE_MAX
            ? step_clicks_label_with_keyword(json_array_get(steps_before_loop, have - 1), adds)
            : t->gap_length - trailing_step_count;
    bool is_before = n <= have;
    for (size_t i = 0; i < n && is_before && t->gap_length != SIZE_MAX; i++)
        is_before = json_equal(json_array_get(steps_before_loop, have - n + i),
                               json_array_get(steps, t->gap_start + trailing_step_count + i));
    if (is_before) {
        move_trailing_steps(steps_before_loop, have - n, body);
        return;
    }
    for (size_t i = 0; i < n; i++) {
        json_t *step = json_copy(json_array_get(steps, t->gap_start + trailing_step_count + i));
        if (json_object_get(step, "点击") != NULL)
            json_object_update_new(step, json_pack("{s:s, s:s}", "最多", "1", "可没有", "是"));
        json_array_append_new(body, step);
    }
}

/* Returns a new copy of the loop's `body` in which references to one list item, such as
 * ${list.0.name}, use the loop variable instead. */
static json_t *substitute_loop_variable(const json_t *body, const struct list_element_ref *element)
{
    DEFER(buf_fini) struct buf rewritten = {0}, path = {0};
    char                      *text = json_dumps(body, JSON_COMPACT);
    const char                *at = text, *found;
    if (text == NULL ||
        buf_addf(&path, "${%s.%llu%c", element->list_path, (unsigned long long)element->index, 0))
        return NULL;
    while ((found = strstr(at, (const char *)path.p)) != NULL) {
        const char *behind = found + path.n - 1;
        const bool  is_it = *behind == '.' || *behind == '}';
        (void)!buf_addf(&rewritten, "%.*s%s", (int)(found - at), at, is_it ? "${" ELEMENT : "${");
        at = is_it ? behind : found + 2;
    }
    (void)!buf_add_str(&rewritten, at);
    free(text);
    return json_parse(buf_bytes(&rewritten));
}

/* Replaces the recorded steps that enter the items of one list, starting at index `at`, with a
 * for-each loop. Returns the index of the first step after them. */
static size_t add_for_each_loop(const json_t *steps, size_t at,
                                const struct list_element_ref *element, json_t *out_steps)
{
    const struct list_item_entry_steps t = find_loop_step_range(steps, at, *element);
    const size_t                       closing = count_steps_repeated_after_item(steps, &t);
    DEFER(json_unref) json_t          *body = json_array();
    json_t                            *fill = json_array_get(steps, at);
    if (t.gap_length == SIZE_MAX && closing == 0) {
        /* Add the step without a loop, because nothing in the recording suggests that the form
         * accepts more than one list element. */
        json_array_append(out_steps, fill);
        return at + 1;
    }
    add_steps_that_open_form_for_next_item(steps, &t, closing, out_steps, body);
    json_array_append(body, fill);
    for (size_t i = 0; i < closing; i++)
        json_array_append(body, json_array_get(steps, t.last + 1 + i));
    json_array_append_new(
        out_steps, json_pack("{s:o, s:s, s:o}", "逐个", json_sprintf("${%s}", element->list_path),
                             "叫", ELEMENT, "步骤", substitute_loop_variable(body, element)));
    return t.last + 1 + closing;
}

json_t *recorder_group_forms_and_loops(const json_t *steps)
{
    DEFER(json_unref) json_t *filled = json_array();
    json_t                   *all = json_array();
    JSON_EACH(step, steps) {
        if (json_object_get(step, "填写") != NULL) add_form_filling_steps(filled, step);
        else json_array_append_new(filled, step_without_annotations(step));
    }
    for (size_t i = 0; i < json_array_size(filled);) {
        struct list_element_ref one;
        if (step_fills_form_from_list_item(json_array_get(filled, i), &one))
            i = add_for_each_loop(filled, i, &one, all);
        else json_array_append(all, json_array_get(filled, i++));
    }
    return all;
}
