#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "robot/recorder_inside.h"

enum gz_err recorder_new(const json_t *values, enum flow_purpose purpose, struct recorder **out)
{
    struct recorder *r = calloc(1, sizeof *r);
    if (r == NULL) return GZ_MEMORY;
    r->values = json_incref((json_t *)(uintptr_t)values);
    r->purpose = purpose;
    r->login = json_array();
    r->steps = json_array();
    *out = r;
    return GZ_OK;
}

void recorder_free(struct recorder **r)
{
    if (*r == NULL) return;
    json_t *const held[] = {(json_t *)(uintptr_t)(*r)->values, (*r)->login, (*r)->steps, (*r)->view,
                            (*r)->papers};
    for (size_t i = 0; i < COUNT_OF(held); i++) json_decref(held[i]);
    free((*r)->after);
    free((*r)->reason);
    free(*r);
    *r = NULL;
}

static bool is_true(const json_t *act, const char *name)
{
    return json_is_true(json_object_get(act, name));
}

static json_t *last_of(const json_t *steps)
{
    return json_array_get(steps, json_array_size(steps) - 1);
}

static bool is_click(const json_t *step)
{
    return json_object_get(step, "点击") != NULL || json_object_get(step, "读完") != NULL;
}

static enum gz_err add_step(json_t *steps, json_t *step)
{
    if (step == NULL) return GZ_MEMORY;
    return json_array_append_new(steps, step) == 0 ? GZ_OK : GZ_MEMORY;
}

static void cut_steps(json_t *steps, size_t n)
{
    while (json_array_size(steps) > n) json_array_remove(steps, n);
}

/* --- reading ---------------------------------------------------------------------------------- */

static bool is_result(const struct recorder *r, const char *name)
{
    for (size_t i = 0; i < json_array_size(r->steps); i++)
        if (strcmp(json_member_str(json_array_get(r->steps, i), "存为"), name) == 0) return true;
    return false;
}

/* Of what was clicked to get there, where that makes a name; else 资料, 资料2, … A new reference.
 */
static json_t *name_result(const struct recorder *r, const char *base)
{
    DEFER(buf_fini) struct buf name = {0};
    for (int i = 1; i < 1000; i++) {
        name.n = 0;
        if (buf_add_str(&name, base) != GZ_OK || (i > 1 && buf_addf(&name, "%d", i) != GZ_OK) ||
            buf_add_byte(&name, 0) != GZ_OK)
            return NULL;
        if (!is_result(r, (const char *)name.p)) break;
    }
    return json_string((const char *)name.p);
}

/* The step that reads just this; NULL: none does yet. */
static json_t *find_reading(const struct recorder *r, const json_t *reading)
{
    const char   *verb = json_member_str(reading, "verb");
    const json_t *names = json_object_get(reading, "names");
    json_t       *step;
    size_t        i;
    json_array_foreach(r->steps, i, step) {
        if (json_equal(json_object_get(step, verb), names)) return step;
    }
    return NULL;
}

/* With what had been masked. */
static void show_masked(struct recorder *r, json_t *step)
{
    if (r->reason == NULL || json_object_get(step, "读取") == NULL) return;
    json_object_set_new(step, "看明文", json_string(r->reason));
    free(r->reason);
    r->reason = NULL;
}

/* What the flow is given and the page repeats shows that it is the right page. */
static void compare_given(const json_t *reading, json_t *step)
{
    DEFER(json_unref) json_t *same = json_object();
    const json_t             *name;
    size_t                    i;
    json_array_foreach(json_object_get(reading, "same"), i, name) {
        const char *text = json_string_value(name);
        if (text != NULL) json_object_set_new(same, text, json_sprintf("${%s}", text));
    }
    if (json_object_size(same) > 0) json_object_set(step, "核对", same);
}

/* What was looked at until now, once each. */
static enum gz_err keep_view(struct recorder *r)
{
    const json_t             *reading;
    size_t                    i;
    DEFER(json_unref) json_t *view = r->view;
    const bool                is_passed = r->is_searching || r->purpose == FLOW_FILE;
    r->view = NULL;
    r->is_searching = false;
    if (is_passed || json_array_size(r->steps) == 0) return GZ_OK;
    json_array_foreach(view, i, reading) {
        if (find_reading(r, reading) == NULL) {
            const char *clicked = json_member_str(last_of(r->steps), "点击");
            const bool  names_it = *clicked != 0 && strpbrk(clicked, "$=. ?}") == NULL;
            TRY(add_step(r->steps, json_pack("{s:O, s:o}", json_member_str(reading, "verb"),
                                             json_object_get(reading, "names"), "存为",
                                             name_result(r, names_it ? clicked : "资料"))));
            compare_given(reading, find_reading(r, reading));
        }
        show_masked(r, find_reading(r, reading));
    }
    return GZ_OK;
}

/* The first window may change behind another one; nobody looks at it then. */
static enum gz_err take_view(struct recorder *r, const json_t *act)
{
    if (r->is_elsewhere && is_true(act, "first")) return GZ_OK;
    r->is_elsewhere = json_is_false(json_object_get(act, "first"));
    json_decref(r->view);
    r->view = json_incref(json_object_get(act, "reads"));
    return GZ_OK;
}

/* --- what was in vain ------------------------------------------------------------------------- */

static bool is_gain(const json_t *step)
{
    static const char *const gains[] = {"读取", "读表", "下载", "上传"};
    for (size_t i = 0; i < COUNT_OF(gains); i++)
        if (json_object_get(step, gains[i]) != NULL) return true;
    return false;
}

static bool has_gained(const struct recorder *r, size_t from)
{
    for (size_t i = from; i < json_array_size(r->steps); i++)
        if (is_gain(json_array_get(r->steps, i))) return true;
    return false;
}

/* The same thing done in the same place. */
static bool is_same(const json_t *a, const json_t *b)
{
    static const char *const members[] = {"点击", "在", "填写", "选中", "@kind"};
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        const json_t *one = json_object_get(a, members[i]), *other = json_object_get(b, members[i]);
        if (one != other && !json_equal(one, other)) return false;
    }
    return true;
}

/* Does it stand for something that the flow is given? */
static bool is_given(const char *text)
{
    return strncmp(text, "${", 2) == 0;
}

/* Typed in again: a search that brought nothing counts no more, nor one for something else than
 * what the flow is given, whatever was looked at there. */
static void forget_search(struct recorder *r, const json_t *act)
{
    const char *name = json_member_str(act, "name");
    for (size_t i = 0; i < json_array_size(r->steps); i++) {
        const json_t *step = json_array_get(r->steps, i);
        const char   *before = json_member_str(json_object_get(step, "填写"), name);
        const json_t *kind = json_object_get(json_object_get(step, "@kind"), name);
        if (*before == 0 || !json_equal(kind, json_object_get(act, "kind"))) continue;
        if (has_gained(r, i) && (is_given(before) || !is_given(json_member_str(act, "value"))))
            continue;
        cut_steps(r->steps, i + 1);
        return;
    }
}

static bool is_typed(const json_t *step)
{
    return json_object_get(step, "填写") != NULL || json_object_get(step, "选中") != NULL;
}

/* Clicked on again, or in the row that the flow is given after one in another row: likewise. What
 * was only filled in meanwhile is what the first click had lacked. */
static void forget_click(struct recorder *r, const json_t *click)
{
    const char *name = json_member_str(click, "点击"), *near = json_member_str(click, "在");
    const bool  is_of_flow = is_given(name) || is_given(near);
    size_t      typed = 0;
    for (size_t i = json_array_size(r->steps); *name != 0 && i > 0; i--) {
        const json_t *step = json_array_get(r->steps, i - 1);
        const size_t  since = json_array_size(r->steps) - i;
        const bool    is_other =
            !is_given(json_member_str(step, "点击")) && !is_given(json_member_str(step, "在"));
        typed += is_typed(step) ? 1 : 0;
        if (!json_equal(json_object_get(step, "@kind"), json_object_get(click, "@kind"))) continue;
        const bool is_again = is_same(step, click);
        if ((is_of_flow && is_other) || (is_again && typed == 0 && !has_gained(r, i)))
            cut_steps(r->steps, i - 1);
        else if (is_again && typed == since) json_array_remove(r->steps, i - 1);
    }
}

static bool is_return(const json_t *step)
{
    static const char *const words[] = {"返回", "关闭", "收起"};
    for (size_t i = 0; i < COUNT_OF(words); i++)
        if (strcmp(json_member_str(step, "点击"), words[i]) == 0) return true;
    return json_object_get(step, "关闭窗口") != NULL || json_object_get(step, "后退") != NULL;
}

/* What this click had opened was read and left, and is wanted again, by the same way: it stays
 * open. */
static bool is_opened_again(struct recorder *r, const json_t *click)
{
    const size_t n = json_array_size(r->steps);
    size_t       opened = n, left;
    while (opened > 0 && !is_same(json_array_get(r->steps, opened - 1), click)) opened--;
    for (left = opened; left < n && is_gain(json_array_get(r->steps, left));) left++;
    const size_t way = n - left - 1;
    if (opened == 0 || left == n || !is_return(json_array_get(r->steps, left)) || way >= opened)
        return false;
    for (size_t i = 0; i < way; i++)
        if (!is_same(json_array_get(r->steps, left + 1 + i),
                     json_array_get(r->steps, opened - 1 - way + i)))
            return false;
    r->is_elsewhere = json_object_get(json_array_get(r->steps, left), "关闭窗口") != NULL;
    cut_steps(r->steps, left);
    return true;
}

/* Of tabs side by side, one was looked at again: the way to the next one does not lead over it. */
static void forget_return(struct recorder *r, const json_t *act)
{
    const json_t *beside = json_object_get(last_of(r->steps), "@beside");
    for (size_t i = 0; i < json_array_size(beside); i++)
        if (json_equal(json_array_get(beside, i), json_object_get(act, "says"))) {
            cut_steps(r->steps, json_array_size(r->steps) - 1);
            return;
        }
}

/* --- log-in ----------------------------------------------------------------------------------- */

/* What came before belongs to it. One more attempt goes on where the one before failed: a page may
 * ask again only for what was wrong. */
static void begin_log_in(struct recorder *r)
{
    if (r->is_attempting) return;
    if (json_array_size(r->login) == 0) {
        json_t *before = r->login;
        r->login = r->steps;
        r->steps = before;
        r->attempt = json_array_size(r->login);
        free(r->after);
        r->after = NULL;
    } else if (json_array_size(r->login) > r->attempt && is_click(last_of(r->login)))
        cut_steps(r->login, json_array_size(r->login) - 1);
    r->is_attempting = true;
}

/* --- acts ------------------------------------------------------------------------------------- */

/* Into the member of the step that is called so, by the name of the field. */
static void note_field(json_t *step, const char *member, const char *name, json_t *value)
{
    json_t *all = json_object_get(step, member);
    if (all == NULL) json_object_set_new(step, member, all = json_object());
    if (value == NULL) json_object_del(all, name);
    else json_object_set(all, name, value);
}

/* What stood in the field before may have given it another name. */
static void forget_field(json_t *step, const json_t *act)
{
    const json_t *kind = json_object_get(act, "kind");
    const char   *name;
    json_t       *other;
    void         *next;
    json_object_foreach_safe(json_object_get(step, "@kind"), next, name, other)
    {
        if (json_equal(other, kind) && strcmp(name, json_member_str(act, "name")) != 0)
            json_object_del(json_object_get(step, "填写"), name);
    }
}

static enum gz_err take_fill(struct recorder *r, const json_t *act)
{
    const bool  is_login = is_true(act, "login");
    const char *name = json_member_str(act, "name");
    if (is_login) begin_log_in(r);
    else if (r->purpose != FLOW_FILE) forget_search(r, act);
    json_t *steps = is_login ? r->login : r->steps;
    r->is_searching = true;
    if (json_object_get(last_of(steps), "填写") == NULL ||
        json_array_size(steps) == (is_login ? r->attempt : 0))
        TRY(add_step(steps,
                     json_pack("{s:{}, s:O*}", "填写", "@page", json_object_get(act, "page"))));
    json_t *step = last_of(steps);
    forget_field(step, act);
    note_field(step, "填写", name, json_object_get(act, "value"));
    note_field(step, "@from", name, json_object_get(act, "from"));
    note_field(step, "@kind", name, json_object_get(act, "kind"));
    return GZ_OK;
}

/* Asked for before anything is typed. */
static enum gz_err take_captcha(struct recorder *r, const json_t *act)
{
    json_t *name = json_object_get(act, "name");
    DEFER(json_unref)
    json_t *fill = json_pack("{s:O, s:s, s:b}", "name", name, "value", "${验证码}", "login", 1);
    TRY(take_fill(r, fill));
    if (json_object_get(json_array_get(r->login, r->attempt), "问人") != NULL) return GZ_OK;
    json_t *ask =
        json_pack("{s:s, s:O, s:s}", "问人", "请输入图中的验证码", "图", name, "存为", "验证码");
    return json_array_insert_new(r->login, r->attempt, ask) == 0 ? GZ_OK : GZ_MEMORY;
}

static json_t *click_step(const json_t *act)
{
    const char *name = json_member_str(act, "name"), *near = json_member_str(act, "near");
    json_t *step = is_true(act, "agrees") ? json_pack("{s:s, s:s}", "读完", name, "最多", "60")
                                          : json_pack("{s:s}", "点击", name);
    if (*near != 0 && !is_true(act, "agrees")) json_object_set_new(step, "在", json_string(near));
    if (is_true(act, "isNotice") && !is_true(act, "agrees"))
        json_object_update_new(step, json_pack("{s:s, s:s}", "最多", "1", "可没有", "是"));
    json_object_update_new(
        step, json_pack("{s:O*, s:O*, s:O*}", "@page", json_object_get(act, "page"), "@kind",
                        json_object_get(act, "kind"), "@beside", json_object_get(act, "beside")));
    return step;
}

static enum gz_err take_click(struct recorder *r, const json_t *act)
{
    if (is_true(act, "login")) {
        begin_log_in(r);
        r->is_attempting = false;
        return add_step(r->login, click_step(act));
    }
    if (r->reason != NULL && is_true(act, "isReason")) { /* why somebody wants to see it */
        free(r->reason);
        r->reason = strdup(json_member_str(act, "name"));
        return GZ_OK;
    }
    const char *name = json_member_str(act, "name");
    if (r->after == NULL && !is_true(act, "isNotice") && strpbrk(name, "$=") == NULL)
        r->after = strdup(name);
    const size_t n = json_array_size(r->steps);
    const bool   was_seen = json_array_size(r->view) > 0;
    TRY(keep_view(r));
    DEFER(json_unref) json_t *step = click_step(act);
    if (r->purpose != FLOW_FILE) {
        if (was_seen && json_array_size(r->steps) == n) forget_return(r, act);
        if (is_opened_again(r, step)) return GZ_OK;
        forget_click(r, step);
    }
    return add_step(r->steps, json_incref(step));
}

static enum gz_err take_tick(struct recorder *r, const json_t *act)
{
    r->is_searching = true;
    if (is_true(act, "isOnly") && json_object_get(last_of(r->steps), "选中") != NULL)
        cut_steps(r->steps, json_array_size(r->steps) - 1);
    return add_step(r->steps, json_pack("{s:s}", "选中", json_member_str(act, "near")));
}

/* The click before did not count: it opened a menu, was called off, or the site refused it. What a
 * site says in red may be data where nothing is filed. */
static enum gz_err take_undone(struct recorder *r, const json_t *act)
{
    const bool is_sure = !is_true(act, "isRed") || r->purpose == FLOW_FILE;
    if (is_sure && is_click(last_of(r->steps))) cut_steps(r->steps, json_array_size(r->steps) - 1);
    return GZ_OK;
}

/* The clicks before only chose what stands in a field now, as in a calendar. */
static enum gz_err take_picked(struct recorder *r, const json_t *act)
{
    for (json_int_t n = json_integer_value(json_object_get(act, "clicks"));
         n > 0 && is_click(last_of(r->steps)); n--)
        cut_steps(r->steps, json_array_size(r->steps) - 1);
    return GZ_OK;
}

/* By the browser's own button. Where nothing was done or read, the click before was a wrong one. */
static enum gz_err take_back(struct recorder *r, const json_t *act)
{
    TRY(keep_view(r));
    if (is_click(last_of(r->steps))) return take_undone(r, act);
    return json_array_size(r->steps) == 0 ? GZ_OK
                                          : add_step(r->steps, json_pack("{s:s}", "后退", ""));
}

static enum gz_err take_reveal(struct recorder *r, const json_t *act)
{
    (void)act;
    free(r->reason);
    r->reason = strdup("诉讼");
    return r->reason == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err take_download(struct recorder *r, const json_t *act)
{
    const json_t *click = last_of(r->steps);
    json_t       *near = json_object_get(click, "在");
    (void)act;
    if (json_object_get(click, "点击") == NULL) return GZ_OK;
    json_t *step = json_pack("{s:O}", "下载", json_object_get(click, "点击"));
    if (near != NULL) json_object_set(step, "在", near);
    json_object_set_new(step, "最多", json_string("60"));
    cut_steps(r->steps, json_array_size(r->steps) - 1);
    json_object_set_new(step, "存为", name_result(r, "文件"));
    return add_step(r->steps, step);
}

/* In values: the map of files that has this one, as "申请.材料". */
static bool find_papers(const json_t *value, const char *slot, const char *file, struct buf *path)
{
    const size_t  from = path->n;
    const json_t *paths = json_object_get(value, slot), *member;
    const char   *key, *first = json_string_value(json_array_get(paths, 0));
    const char   *slash = first == NULL ? NULL : strrchr(first, '/');
    if (slash != NULL && strcmp(slash + 1, file) == 0) return true;
    json_object_foreach((json_t *)(uintptr_t)value, key, member) {
        path->n = from;
        if (buf_addf(path, "%s%s", from == 0 ? "" : ".", key) == GZ_OK &&
            find_papers(member, slot, file, path))
            return true;
    }
    path->n = from;
    return false;
}

/* All that one map has is handed in by one step. */
static enum gz_err take_upload(struct recorder *r, const json_t *act)
{
    DEFER(buf_fini) struct buf path = {0}, value = {0};
    const char                *slot = json_member_str(act, "slot");
    json_t                    *files = json_object_get(act, "files");
    const char                *file = json_string_value(json_array_get(files, 0));
    if (file == NULL) return GZ_OK;
    if (!find_papers(r->values, slot, file, &path)) {
        if (r->papers == NULL) r->papers = json_object();
        json_object_set(r->papers, slot, files);
        TRY(buf_add_str(&path, RECORDER_PAPERS));
    }
    TRY(buf_addf(&value, "${%.*s}", (int)path.n, (const char *)path.p));
    DEFER(json_unref) json_t *step = json_pack("{s:s%}", "上传", (const char *)value.p, value.n);
    return json_equal(last_of(r->steps), step) ? GZ_OK : add_step(r->steps, json_incref(step));
}

/* Where something was read, what was clicked on behind it led to nothing but out of the system. */
static enum gz_err take_end(struct recorder *r, const json_t *act)
{
    (void)act;
    TRY(keep_view(r));
    while (r->purpose != FLOW_FILE && has_gained(r, 0) &&
           (is_click(last_of(r->steps)) || json_object_get(last_of(r->steps), "后退") != NULL))
        cut_steps(r->steps, json_array_size(r->steps) - 1);
    return r->is_elsewhere ? add_step(r->steps, json_pack("{s:s}", "关闭窗口", "")) : GZ_OK;
}

static const struct {
    const char *name;
    enum gz_err (*take)(struct recorder *r, const json_t *act);
} acts[] = {{"click", take_click},   {"fill", take_fill},     {"captcha", take_captcha},
            {"tick", take_tick},     {"upload", take_upload}, {"view", take_view},
            {"undone", take_undone}, {"reveal", take_reveal}, {"download", take_download},
            {"picked", take_picked}, {"back", take_back},     {"end", take_end}};

/* Back in the first window: the others have done their service. */
static enum gz_err follow_window(struct recorder *r, const json_t *act)
{
    const json_t *first = json_object_get(act, "first");
    if (!json_is_boolean(first) || r->is_elsewhere == json_is_false(first)) return GZ_OK;
    r->is_elsewhere = json_is_false(first);
    if (r->is_elsewhere) return GZ_OK;
    TRY(keep_view(r));
    return add_step(r->steps, json_pack("{s:s}", "关闭窗口", ""));
}

enum gz_err recorder_take(struct recorder *r, const json_t *act)
{
    const char *name = json_member_str(act, "act");
    for (size_t i = 0; i < COUNT_OF(acts); i++)
        if (strcmp(acts[i].name, name) == 0) {
            if (acts[i].take != take_view) TRY(follow_window(r, act));
            return acts[i].take(r, act);
        }
    return GZ_OK;
}
