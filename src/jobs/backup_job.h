/* Threads that make and check backups when they are due, and keep their indicators. */
#pragma once
#include "app/operation/backup_desk.h"

struct backup_job;
enum gz_err backup_job_open(struct backup_desk *desk, struct backup_job **out);
void        backup_job_close(struct backup_job **j); /* for DEFER; after backup_desk_stop */
