#include "robot/page_frames.h"

#include <string.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/loopback_host_detection.h"
#include "robot/page_script_execution.h"
#include "robot/website_url_origins.h"

void page_frames_clear(struct page_frames *f)
{
    json_decref(f->frames);
    json_decref(f->refused_origin);
    *f = (struct page_frames){.origins = f->origins};
}

void page_frames_fini(struct page_frames *f)
{
    page_frames_clear(f);
    json_decref(f->origins);
    f->origins = NULL;
}

size_t page_frames_count(const struct page_frames *f)
{
    return json_array_size(f->frames);
}

static json_t *frame_json_field(const struct page_frames *f, size_t index, const char *key)
{
    return json_object_get(json_array_get(f->frames, index), key);
}

const char *page_frames_id_at(const struct page_frames *f, size_t index)
{
    return json_string_value(frame_json_field(f, index, "id"));
}

static bool is_loopback_origin(const json_t *origin)
{
    return json_is_string(origin) && url_host_is_loopback(bytes_str(json_string_value(origin)));
}

bool page_frames_are_all_on_loopback(const struct page_frames *f)
{
    JSON_EACH(origin, f->origins)
        if (!is_loopback_origin(origin)) return false;
    for (size_t place = 1; place < page_frames_count(f); place++)
        if (!is_loopback_origin(frame_json_field(f, place, "origin"))) return false;
    return true;
}

/* --- Finding the window's cross-origin frames ------------------------------------------------- */

/* Asks the robot's script in a frame to describe that frame, and appends the description with the
 * frame's ID to `frames`. */
static enum gz_err describe_frame(struct webdriver *w, const char *id, json_t *frames)
{
    DEFER(json_unref) json_t *none = json_array();
    DEFER(json_unref) json_t *frame = NULL;
    TRY(page_script_call(w, id, "frames", none, &frame));
    if (json_object_set_new(frame, "id", json_string(id)) != 0) return GZ_BUSY;
    return json_array_append(frames, frame) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Describes every descendant frame whose origin differs from its parent's. A frame that disappears
 * meanwhile is skipped. */
static enum gz_err list_cross_origin_child_frames(struct webdriver *w, const json_t *tree,
                                                  json_t *frames)
{
    const json_t *own = json_object_get(json_object_get(tree, "frame"), "securityOrigin");
    JSON_EACH(below, json_object_get(tree, "childFrames")) {
        const json_t *frame = json_object_get(below, "frame");
        const json_t *origin = json_object_get(frame, "securityOrigin");
        const char   *id = json_string_value(json_object_get(frame, "id"));
        const bool    is_foreign = json_is_string(origin) && !json_equal(origin, own) &&
                                   strncmp(json_string_value(origin), "http", 4) == 0;
        if (is_foreign && describe_frame(w, id, frames) == GZ_IO) return GZ_IO;
        TRY(list_cross_origin_child_frames(w, below, frames));
    }
    return GZ_OK;
}

/* Finds the child frame that matches child_description in `frames`, or returns NULL if it is not
 * trusted. A frame is trusted if its origin is configured for the robot's account, or is still the
 * origin that the parent page loaded. */
static json_t *find_trusted_child_frame(const struct page_frames *f,
                                        const json_t *child_description, const json_t *frames)
{
    JSON_EACH(frame, frames) {
        const json_t *origin = json_object_get(frame, "origin");
        if (json_equal(json_object_get(frame, "path"),
                       json_object_get(child_description, "path")) &&
            (web_origin_is_in_list(origin, f->origins) ||
             json_equal(origin, json_object_get(child_description, "named"))))
            return frame;
    }
    return NULL;
}

enum gz_err page_frames_rediscover(struct page_frames *f, struct webdriver *w, const char *window)
{
    DEFER(json_unref) json_t *tree = NULL;
    DEFER(json_unref) json_t *frames = json_array();
    DEFER(json_unref) json_t *answered = json_incref(frame_json_field(f, f->last_used_index, "id"));
    page_frames_clear(f);
    f->frames = json_array();
    TRY(describe_frame(w, window, f->frames));
    if (!web_origin_is_in_list(frame_json_field(f, 0, "origin"), f->origins)) return GZ_OK;
    TRY(webdriver_call_devtools(w, "Page.getFrameTree", json_object(), &tree));
    TRY(list_cross_origin_child_frames(w, json_object_get(tree, "frameTree"), frames));
    for (size_t place = 0; place < page_frames_count(f); place++) {
        const json_t *inner = frame_json_field(f, place, "inner");
        JSON_EACH(item, inner) {
            json_t *frame = find_trusted_child_frame(f, item, frames);
            f->has_unusable_frame |= frame == NULL && json_member_bool(item, "isLarge");
            if (frame == NULL || page_frames_count(f) == PAGE_FRAMES_MAX) continue;
            json_object_set_new(frame, "parent", json_integer((json_int_t)place));
            if (json_equal(json_object_get(frame, "id"), answered))
                f->last_used_index = page_frames_count(f);
            json_array_append(f->frames, frame);
        }
    }
    return GZ_OK;
}

static bool is_action_in_list(const char *act, const char *const *acts)
{
    while (*acts != NULL && strcmp(act, *acts) != 0) acts++;
    return *acts != NULL;
}

/* Runs an action in one frame of the page. The frame's expected origin is passed as the option
 * "home", so that the in-page script can detect that the frame has navigated elsewhere. */
static enum gz_err run_action_in_one_frame(const struct page_frames *f, struct webdriver *w,
                                           size_t index, const json_t *script_arguments,
                                           json_t **answer)
{
    DEFER(json_unref) json_t *arguments = json_deep_copy(script_arguments);
    if (index > 0)
        json_object_set(json_array_get(arguments, 1), "home", frame_json_field(f, index, "origin"));
    return page_script_call(w, page_frames_id_at(f, index), "run", arguments, answer);
}

/* Merges one frame's script result into `merged`. Arrays are joined, flags are ORed, and of two
 * numbers the larger is kept. Only for "calm", the time since the page last changed, is the smaller
 * kept. */
static void merge_frame_script_result(json_t *merged, json_t *frame_result)
{
    const char *key;
    json_t     *value;
    json_object_foreach(frame_result, key, value) {
        json_t          *had = json_object_get(merged, key);
        const json_int_t more_by = json_integer_value(value) - json_integer_value(had);
        if (json_is_array(had)) json_array_extend(had, value);
        else if (had == NULL || json_is_null(had) || json_is_true(value) ||
                 (strcmp(key, "calm") == 0 ? more_by < 0 : more_by > 0) ||
                 (json_is_string(value) && json_string_length(had) == 0))
            json_object_set(merged, key, value);
    }
}

/* Runs a page script action in all frames of the window, and merges the results. Child frames run
 * first. When personal data is masked for a screenshot, a parent frame can then cover any child
 * frame that could not mask its own content. */
static enum gz_err run_in_all_frames_and_merge(struct page_frames *f, struct webdriver *w,
                                               json_t *script_arguments, json_t **answer)
{
    DEFER(json_unref) json_t *all = json_object();
    DEFER(json_unref) json_t *covered = json_array();
    json_object_set(json_array_get(script_arguments, 1), "covered", covered);
    for (size_t place = page_frames_count(f); place-- > 0;) {
        DEFER(json_unref) json_t *one = NULL;
        TRY(run_action_in_one_frame(f, w, place, script_arguments, &one));
        /* A browser dialog interrupted the page script. */
        if (!json_is_object(one)) return GZ_BUSY;
        if (json_object_get(one, "again") == NULL)
            json_array_append(covered, frame_json_field(f, place, "path"));
        merge_frame_script_result(all, one);
    }
    *answer = json_incref(all);
    return GZ_OK;
}

/* Returns true if an action that fills a form found none of the form's fields in the frame. The
 * action's status does not show this, because it reports success even then. */
static bool frame_filled_no_form_field(const json_t *answer)
{
    const json_t *filled = json_object_get(answer, "filled");
    return filled != NULL && json_array_size(filled) == 0;
}

static bool frame_found_wanted_element(const json_t *answer)
{
    const json_t *point = json_object_get(answer, "point");
    return json_is_object(point) || json_member_bool(answer, "isLoading") ||
           !(json_is_null(point) || json_member_bool(answer, "again") ||
             frame_filled_no_form_field(answer));
}

/* Runs a page script action in one frame after another, until a frame has the wanted element. If
 * none has it, *answer is the first frame's result. */
static enum gz_err run_until_frame_has_element(struct page_frames *f, struct webdriver *w,
                                               const json_t *script_arguments, json_t **answer)
{
    static const char *const  giving[] = {"fill", "slot", NULL};
    DEFER(json_unref) json_t *best = NULL;
    const bool                gives =
        is_action_in_list(json_string_value(json_array_get(script_arguments, 0)), giving);
    const size_t n = page_frames_count(f);
    for (size_t i = 1; i <= n && (best == NULL || !frame_found_wanted_element(best)); i++) {
        DEFER(json_unref) json_t *one = NULL;
        json_t                   *origin = frame_json_field(f, i % n, "origin");
        if (gives && i < n && !web_origin_is_in_list(origin, f->origins)) {
            if (f->refused_origin == NULL) f->refused_origin = json_incref(origin);
            continue;
        }
        TRY(run_action_in_one_frame(f, w, i % n, script_arguments, &one));
        if (best != NULL && !frame_found_wanted_element(one)) continue;
        json_decref(best);
        best = json_incref(one);
        f->last_used_index = i % n;
    }
    if (f->refused_origin != NULL && frame_filled_no_form_field(best))
        json_object_set_new(best, "again", json_true());
    *answer = json_incref(best);
    return GZ_OK;
}

bool page_action_continues_in_same_frame(const struct page_frames *f, const char *action_name,
                                         const json_t *options)
{
    static const char *const following[] = {"at", "sent", NULL};
    return page_frames_count(f) > 0 &&
           (is_action_in_list(action_name, following) || json_object_get(options, "seen") != NULL);
}

enum gz_err page_frames_run_action(struct page_frames *f, struct webdriver *w, const char *act,
                                   const json_t *options, json_t **answer)
{
    static const char *const  telling[] = {"see",     "has",   "faults",     "trouble",
                                           "refusal", "cover", "awaitsFile", NULL};
    DEFER(json_unref) json_t *question = json_pack(
        "[s,o,i,b]", act, options == NULL ? json_object() : json_deep_copy(options), 0, 1);
    if (question == NULL) return GZ_MEMORY;
    if (page_action_continues_in_same_frame(f, act, options))
        return run_action_in_one_frame(f, w, f->last_used_index, question, answer);
    return is_action_in_list(act, telling) ? run_in_all_frames_and_merge(f, w, question, answer)
                                           : run_until_frame_has_element(f, w, question, answer);
}

enum gz_err page_frames_to_window_coords(const struct page_frames *f, struct webdriver *w,
                                         json_t **point)
{
    for (size_t place = f->last_used_index; place > 0;) {
        DEFER(json_unref) json_t *arguments =
            json_pack("[O,O]", frame_json_field(f, place, "path"), *point);
        json_t *lifted = NULL;
        place = (size_t)json_integer_value(frame_json_field(f, place, "parent"));
        TRY(page_script_call(w, page_frames_id_at(f, place), "outOfFrame", arguments, &lifted));
        json_decref(*point);
        *point = lifted;
        if (!json_is_object(lifted)) return GZ_MISSING;
    }
    return GZ_OK;
}
