/* The thread that sends messages about last days (send_reminders.h). */
#pragma once
#include "app/litigation/board/send_reminders.h"

struct reminder_job;
/* r is copied; what it points to outlives the job. */
enum gz_err reminder_job_open(const struct reminding *r, struct reminder_job **out);
void        reminder_job_close(struct reminder_job **j); /* for DEFER; breaks a sending off */
