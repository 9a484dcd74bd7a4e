error: "Docker Compose refuses the file: 'invalid containerPort: 6380-6379'"
