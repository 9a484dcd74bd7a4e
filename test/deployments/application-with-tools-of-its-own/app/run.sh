#!/bin/sh
set -e
npx prisma migrate deploy
exec node main.js
