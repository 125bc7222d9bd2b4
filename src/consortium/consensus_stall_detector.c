#include "consortium/consensus_stall_detector.h"

bool engine_stall_should_restart(struct engine_stall_detector          *s,
                                 const struct engine_stall_observation *v)
{
    const bool is_first = s->stall_timeout_ms == 0;
    const bool moves = v->is_executing || v->progress_count != s->progress_count;
    const bool is_behind = v->members > 0 && v->members_ahead > (v->members - 1) / 3;
    s->progress_count = v->progress_count;
    if (is_first || moves || !is_behind) s->is_stalled = false;
    if (is_first || moves) s->stall_timeout_ms = ENGINE_STALL_MS;
    if (is_first || moves || !is_behind || !v->is_connected) s->since_ms = v->now_ms;
    if (v->now_ms - s->since_ms < s->stall_timeout_ms) return false;
    s->is_stalled = true;
    s->since_ms = v->now_ms;
    s->stall_timeout_ms *= 2;
    if (s->stall_timeout_ms > ENGINE_STALL_MS_MAX) s->stall_timeout_ms = ENGINE_STALL_MS_MAX;
    return true;
}
